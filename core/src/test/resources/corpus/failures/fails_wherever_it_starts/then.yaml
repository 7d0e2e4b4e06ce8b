steps: []
verdict: YES — The group has 3 of 3 votes and needs 2 (the control plane votes as a witness).
active: "n202, epoch 3"
resources:
  - "main: db-0 Starting — ErrImagePull"
conditions:
  Ready: "FALSE AllOwnersAvoided — The group has failed on every online owner. It did not start successfully on n202. It did not start successfully on n208. Check the pod's logs and events, and fix the cause. Then create a Relocation with spec.to to start on a node immediately."
  Quorate: TRUE Majority — The group has 3 of 3 votes and needs 2 (the control plane votes as a witness).
  Active: FALSE Starting — Failing over from n208 to n202 under epoch 3 because a pod did not become ready in time on n208 (StartTimeout). db-0 is starting on n202 (ErrImagePull).
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — The group has failed on every online owner. It did not start successfully on n202. It did not start successfully on n208. Check the pod's logs and events, and fix the cause. Then create a Relocation with spec.to to start on a node immediately."
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
advice:
  - "Find out why db-0 is not ready, and fix the cause — kubectl describe pod db-0 -n shop"
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
