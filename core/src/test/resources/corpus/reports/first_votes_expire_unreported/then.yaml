steps:
  - write group record: "Released: The group released its claim on n1 because n1 stopped responding (NodeSilent)."
    epoch: 2
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because NodeSilent
    instances:
      - "db-0 on n1, epoch 2, admitted"
    votes: "halt [db-0]"
verdict: "YES — The group has 2 of 3 owners online and needs 2. Missing: n1 (unreachable from the group's other nodes)."
active: "n1, epoch 2"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE NodeSilent — Node n1 is unreachable from the group's other nodes.
  Quorate: "TRUE Majority — The group has 2 of 3 owners online and needs 2. Missing: n1 (unreachable from the group's other nodes)."
  Active: UNKNOWN NodeSilent — Node n1 is unreachable from the group's other nodes.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (unreachable from the group's other nodes).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — The group would lose quorum if n2 or n3 failed.
votes:
  n1: "missing, IMPOSSIBLE NodeSilent — Node n1 is unreachable from the group's other nodes. Its boot ID is boot-1."
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
advice:
  - Repair n1 — kubectl describe node n1
look again: 15s
