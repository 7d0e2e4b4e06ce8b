steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n208, epoch 2"
resources: []
conditions:
  Ready: "FALSE UnknownResource — db-0 on n208 belongs to resource db, which is not listed in spec.resources. Add the resource there, or delete the pod."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE UnknownResource — db-0 on n208 belongs to resource db, which is not listed in spec.resources. Add the resource there, or delete the pod."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoWorkload — If n208 failed, the group could not start elsewhere. No pod of the group is waiting at the scheduling gate. Label the pod template of one workload with `quorate.io/group: orders-db` and `quorate.io/resource: database`. db-0 belongs to resource db, which is not listed in spec.resources."
votes:
  n202: "counted, READY Eligible"
  n208: "counted, ACTIVE Claimed"
  n214: "counted, READY Eligible"
not done:
  - "Start: UnknownResource — db-0 on n208 belongs to resource db, which is not listed in spec.resources. Add the resource there, or delete the pod."
  - "Failback to n202: UnknownResource — db-0 on n208 belongs to resource db, which is not listed in spec.resources. Add the resource there, or delete the pod."
advice:
  - Add the pod's resource to spec.resources — kubectl edit rg orders-db -n shop
look again: 15s
