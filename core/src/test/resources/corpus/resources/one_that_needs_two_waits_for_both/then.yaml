steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "cache: cache-0 Starting — ImagePullBackOff"
  - "web: web-0 Waiting — web starts after cache"
conditions:
  Ready: "FALSE Starting — cache-0 starts on n202: ImagePullBackOff"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Starting — cache-0 starts on n202: ImagePullBackOff"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of web: WaitsForResource — web starts after cache"
look again: 15s
