steps: []
verdict: YES — The group has 3 of 3 votes and needs 2 (the control plane votes as a witness).
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — The group is active on n202 under epoch 1.
  Quorate: TRUE Majority — The group has 3 of 3 votes and needs 2 (the control plane votes as a witness).
  Active: TRUE InstancesReady — db-0 is ready on n202.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE ControlPlaneAtRisk — If n202 failed, the API server would fail with it, and nothing could start elsewhere. Run the group on another node, or give the control plane three nodes."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
look again: on the next event
