steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "TRUE InstancesReady — db-0 is ready on n202; Failover from n202: n202 is no owner any more, and is not left for nothing: free an owner, or list it in spec.nodes again; starts after group shop/ledger, which does not exist; create it, or take the constraint out"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE WaitsForGroup — if n202 were lost, the group could not start: starts after group shop/ledger, which does not exist; create it, or take the constraint out"
votes:
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
  n220: "counted, READY Eligible"
not done:
  - "Failover from n202: WaitsForGroup — n202 is no owner any more, and is not left for nothing: free an owner, or list it in spec.nodes again; starts after group shop/ledger, which does not exist; create it, or take the constraint out"
look again: on the next event
