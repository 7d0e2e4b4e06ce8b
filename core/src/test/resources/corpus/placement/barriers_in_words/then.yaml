steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (volume pv-7 is in zone b and the node in zone a), n208 (taint dedicated=gpu:NoSchedule is not tolerated), n214 (its label disk is hdd and the pod asks for ssd)"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (volume pv-7 is in zone b and the node in zone a), n208 (taint dedicated=gpu:NoSchedule is not tolerated), n214 (its label disk is hdd and the pod asks for ssd)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotSchedulable — volume pv-7 is in zone b and the node in zone a"
  n208: "counted, DELAYED NotSchedulable — taint dedicated=gpu:NoSchedule is not tolerated"
  n214: "counted, IMPOSSIBLE NotSchedulable — its label disk is hdd and the pod asks for ssd"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (volume pv-7 is in zone b and the node in zone a), n208 (taint dedicated=gpu:NoSchedule is not tolerated), n214 (its label disk is hdd and the pod asks for ssd)"
  - "Start on n202: NotSchedulable — volume pv-7 is in zone b and the node in zone a"
  - "Start on n208: NotSchedulable — taint dedicated=gpu:NoSchedule is not tolerated"
  - "Start on n214: NotSchedulable — its label disk is hdd and the pod asks for ssd"
look again: 15s
