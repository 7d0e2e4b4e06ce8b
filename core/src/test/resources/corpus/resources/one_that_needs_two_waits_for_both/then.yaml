steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "cache: cache-0 Starting — ImagePullBackOff"
  - "web: web-0 Waiting — Resource web waits for these resources to be ready: cache."
conditions:
  Ready: FALSE Starting — cache-0 is starting on n202 (ImagePullBackOff).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Starting — cache-0 is starting on n202 (ImagePullBackOff).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of web: WaitsForResource — Resource web waits for these resources to be ready: cache."
advice:
  - "Find out why cache-0 is not ready, and fix the cause — kubectl describe pod cache-0 -n shop"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
