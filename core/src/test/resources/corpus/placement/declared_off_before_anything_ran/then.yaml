steps:
  - write group record: "Released: The group released its claim on n202 because n202 was tainted as out of service (OutOfService)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because OutOfService
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE OutOfService — The group has claimed n202 but cannot start a pod there. Node n202 has the taint node.kubernetes.io/out-of-service. Remove the taint once the node is healthy again.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE OutOfService — The group has claimed n202 but cannot start a pod there. Node n202 has the taint node.kubernetes.io/out-of-service. Remove the taint once the node is healthy again.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: OutOfService — The group has claimed n202 but cannot start a pod there. Node n202 has the taint node.kubernetes.io/out-of-service. Remove the taint once the node is healthy again."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
