steps:
  - write group record: "Released: The group released its claim on n1 because a pod could not be scheduled on n1 (Unschedulable)."
    epoch: 3
    owners: "n1, n2, n3"
    claim: released n1 in boot-1 because Unschedulable
    instances:
      - "db-0/a on n1, epoch 3, stopped by StopProof"
      - "db-0/b on n1, epoch 3, stopped by StopProof"
      - "db-0/c on n1, epoch 3, stopped by StopProof"
    avoided:
      - "n1 until 2026-11-23T12:05:00Z, Unschedulable: UnexpectedAdmissionError: no healthy devices"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE StartLoop — Several pods in a row have stopped on n1 before they became ready (UnexpectedAdmissionError: no healthy devices). To see why, run `kubectl -n shop events --for pod/db-0`. The next pod starts at 2026-11-23T12:00:04Z."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE StartLoop — Several pods in a row have stopped on n1 before they became ready (UnexpectedAdmissionError: no healthy devices). To see why, run `kubectl -n shop events --for pod/db-0`. The next pod starts at 2026-11-23T12:00:04Z."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
not done:
  - "Start of main: StartLoop — Several pods in a row have stopped on n1 before they became ready (UnexpectedAdmissionError: no healthy devices). To see why, run `kubectl -n shop events --for pod/db-0`. The next pod starts at 2026-11-23T12:00:04Z."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 4s
