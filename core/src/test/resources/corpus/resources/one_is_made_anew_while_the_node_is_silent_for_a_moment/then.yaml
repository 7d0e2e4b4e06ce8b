steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: "FALSE NodeSilent — The group has claimed n202 but cannot start a pod there. Node n202 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NodeSilent — The group has claimed n202 but cannot start a pod there. Node n202 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: NodeSilent — The group has claimed n202 but cannot start a pod there. Node n202 has missed heartbeats, but its grace period has not expired yet. Its boot ID is boot-1."
advice:
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: 15s
