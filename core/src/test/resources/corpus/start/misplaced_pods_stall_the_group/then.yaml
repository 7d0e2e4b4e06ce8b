steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE StartLoop — db-0 was scheduled on n214 although Quorate had pinned it to n202. Check for a policy or webhook that rewrites spec.affinity.nodeAffinity, and for a scheduler that ignores matchFields. Quorate keeps trying, with a growing delay."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE StartLoop — db-0 was scheduled on n214 although Quorate had pinned it to n202. Check for a policy or webhook that rewrites spec.affinity.nodeAffinity, and for a scheduler that ignores matchFields. The next pod starts at 2026-11-23T12:00:39Z."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE StartLoop — db-0 was scheduled on n214 although Quorate had pinned it to n202. Check for a policy or webhook that rewrites spec.affinity.nodeAffinity, and for a scheduler that ignores matchFields. Quorate keeps trying, with a growing delay."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: StartLoop — db-0 was scheduled on n214 although Quorate had pinned it to n202. Check for a policy or webhook that rewrites spec.affinity.nodeAffinity, and for a scheduler that ignores matchFields. The next pod starts at 2026-11-23T12:00:39Z."
advice:
  - "Find out why the pods stop, and fix the cause — kubectl -n shop events --for pod/db-0"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
