steps:
  - delete db-0: "Cordoned: the group has released its claim on n202"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE EvidenceMissing — There is no proof yet that db-0 on n202 stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE EvidenceMissing — There is no proof yet that db-0 on n202 stopped.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n208.
votes:
  n202: "counted, IMPOSSIBLE Cordoned — Node n202 is cordoned: it counts toward quorum, but the group does not start there."
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n202 stopped."
  - "Start on n202: Cordoned — Node n202 is cordoned: it counts toward quorum, but the group does not start there."
advice:
  - Let n202 take pods again — kubectl uncordon n202
look again: 15s
