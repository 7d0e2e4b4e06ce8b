steps:
  - write group record: "Evidence: db-0 on n1 is proven stopped (evidence: SelfFenced)."
    epoch: 2
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because NodeSilent
    instances:
      - "db-0 on n1, epoch 2, stopped by SelfFenced"
    votes: "halt [db-0]"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 2"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: FALSE Stopping — db-0 on n1 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-0 on n1 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n1 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive — The group starts next on n1.
votes:
  n1: "counted, READY Eligible"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
in doubt:
  - "db-0 on n1, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Start: EvidenceMissing — There is no proof yet that db-0 on n1 stopped."
look again: 15s
