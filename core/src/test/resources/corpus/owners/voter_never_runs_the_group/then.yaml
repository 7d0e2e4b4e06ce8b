steps: []
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
active: "nowhere, epoch 1"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — The group is down because these owners are cordoned, and no other can run it: n208. Run `kubectl uncordon n208`, or add another node to spec.nodes."
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n202 (no heartbeats)."
  Active: "FALSE NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is in spec.quorum.voters, so it never runs the group."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE NoEligibleOwner — The group is down because these owners are cordoned, and no other can run it: n208. Run `kubectl uncordon n208`, or add another node to spec.nodes."
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "missing, IMPOSSIBLE NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  n208: "counted, IMPOSSIBLE Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  n214: "counted, IMPOSSIBLE VotesOnly — Node n214 is in spec.quorum.voters, so it never runs the group."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1. Node n208 is cordoned: it counts toward quorum, but the group does not start there. Node n214 is in spec.quorum.voters, so it never runs the group."
  - "Start on n202: NodeSilent — Node n202 sends no heartbeats (Lease renewals). Its boot ID is boot-1."
  - "Start on n208: Cordoned — Node n208 is cordoned: it counts toward quorum, but the group does not start there."
  - "Start on n214: VotesOnly — Node n214 is in spec.quorum.voters, so it never runs the group."
advice:
  - Let n208 take pods again — kubectl uncordon n208
  - Repair n202 — kubectl describe node n202
look again: 15s
