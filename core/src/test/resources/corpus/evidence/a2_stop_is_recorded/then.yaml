steps:
  - write group record: "Evidence: db-a on n202 is proven stopped (evidence: StopProof)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-a on n202, epoch 1, stopped by StopProof"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-a Stopping"
conditions:
  Ready: FALSE Stopping — db-a on n202 is being stopped.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-a on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-a may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-a on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of main: Waiting — The next pod waits for proof that db-a on n202 stopped."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
