steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: FALSE NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (volume pv-7 is in zone b and the node in zone a). The group's pods cannot be scheduled on n208 (taint dedicated=gpu:NoSchedule is not tolerated). The group's pods cannot be scheduled on n214 (its label disk is hdd and the pod asks for ssd).
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (volume pv-7 is in zone b and the node in zone a). The group's pods cannot be scheduled on n208 (taint dedicated=gpu:NoSchedule is not tolerated). The group's pods cannot be scheduled on n214 (its label disk is hdd and the pod asks for ssd).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, IMPOSSIBLE NotSchedulable — The group's pods cannot be scheduled on n202 (volume pv-7 is in zone b and the node in zone a)."
  n208: "counted, DELAYED NotSchedulable — The group's pods cannot be scheduled on n208 (taint dedicated=gpu:NoSchedule is not tolerated)."
  n214: "counted, IMPOSSIBLE NotSchedulable — The group's pods cannot be scheduled on n214 (its label disk is hdd and the pod asks for ssd)."
not done:
  - "Start: NoEligibleOwner — No owner can take over. The group's pods cannot be scheduled on n202 (volume pv-7 is in zone b and the node in zone a). The group's pods cannot be scheduled on n208 (taint dedicated=gpu:NoSchedule is not tolerated). The group's pods cannot be scheduled on n214 (its label disk is hdd and the pod asks for ssd)."
  - "Start on n202: NotSchedulable — The group's pods cannot be scheduled on n202 (volume pv-7 is in zone b and the node in zone a)."
  - "Start on n208: NotSchedulable — The group's pods cannot be scheduled on n208 (taint dedicated=gpu:NoSchedule is not tolerated)."
  - "Start on n214: NotSchedulable — The group's pods cannot be scheduled on n214 (its label disk is hdd and the pod asks for ssd)."
advice:
  - "Make sure that n202 suits the pod, or add such a node to spec.nodes — kubectl describe node n202"
  - "Make sure that n208 suits the pod, or add such a node to spec.nodes — kubectl describe node n208"
  - "Make sure that n214 suits the pod, or add such a node to spec.nodes — kubectl describe node n214"
look again: 15s
