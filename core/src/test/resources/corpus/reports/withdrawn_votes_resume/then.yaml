steps:
  - write group record: "Adopt: Claiming n1 without a restart under epoch 3 because the set of voting nodes has changed (VotersChanged)."
    epoch: 3
    owners: "n1, n2, n3"
    claim: held n1 in boot-1 because VotersChanged
    instances:
      - "db-0 on n1, epoch 3, admitted"
    votes: withdrawn
    history:
      - 3 Adopt from n1 to n1 because VotersChanged
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n1, epoch 2"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n1 under epoch 2.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: TRUE InstancesReady — db-0 is ready on n1.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node. Or restore voting: the agents on the group's nodes do not receive each other's votes. Open the UDP port agent.port between the nodes, and check that the agents run the same version."
votes:
  n1: "counted, ACTIVE Claimed"
  n2: "counted, READY Eligible"
  n3: "counted, READY Eligible"
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
