steps:
  - write group record: "Released: The group released its claim on n202 because it must run on the same node as another group (FollowsGroup)."
    epoch: 1
    owners: "n202, n208, n214"
    claim: released n202 in boot-1 because FollowsGroup
    instances:
      - "db-0 on n202, epoch 1, admitted"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, IMPOSSIBLE NotWithGroup — Node n214 is excluded: the group must run on the same node as shop/cache, which is on n208."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
