steps: []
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
  ReadyToFailOver: "FALSE NoFencing — If n202 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node. Or repair the agent on n214. To find its pod, run `kubectl get pods -A -o wide -l app.kubernetes.io/name=quorate,app.kubernetes.io/component=agent`."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, DELAYED NoAgent — The agent on n214 does not report to the operator. Check the pods of the DaemonSet quorate-agent."
advice:
  - Repair the agent on n214 — kubectl get pods -A -l app.kubernetes.io/name=quorate --field-selector spec.nodeName=n214
  - Check which nodes can be fenced — kubectl get fencingmethods -o wide
look again: on the next event
