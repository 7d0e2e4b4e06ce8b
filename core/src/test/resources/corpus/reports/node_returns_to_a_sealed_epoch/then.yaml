steps:
  - write group record: "Released: The group released its claim on n1 because n1 stopped responding (NodeSilent)."
    epoch: 2
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because NodeSilent
    instances:
      - "db db-0 on n1, epoch 2, admitted"
      - "web web-0 on n1, epoch 2, stopped by StopProof"
    votes: "halt [db-0, web-0]"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 2"
resources:
  - "db: db-0 Starting"
conditions:
  Ready: "FALSE InstanceNotReady — db-0 on n1 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE InstanceNotReady — db-0 on n1 is not ready. The pod stays on this node. To move it, create a Relocation or set spec.failover.notReadyFor."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n1 fails, the group starts on n2 once n1 has lost its votes. The other nodes also stop voting for it if only its kubelet fails."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start of web: Waiting — The group is waiting for StatefulSet db to create its next pod."
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
look again: 15s
