steps:
  - write group record: "Released: the claim on n208 ends, RunsAlready"
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n208 in boot-1 because RunsAlready
    instances:
      - "db-0 on n208, found, admitted"
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n208, epoch 1"
resources:
  - "main: db-0 InDoubt"
conditions:
  Ready: FALSE EvidenceMissing — db-0 may still run on n208 (online).
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE EvidenceMissing — db-0 may still run on n208 (online).
  Exclusive: "FALSE NotGated — db-0 on n208 never passed the gate and may run; it is adopted where it runs once it is alone on an online owner, else delete it"
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — if n208 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n208, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Failback to n202: FailbackNever — spec.failback.policy is Never"
look again: 15s
