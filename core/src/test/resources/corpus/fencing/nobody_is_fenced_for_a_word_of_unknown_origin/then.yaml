steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: "FALSE FenceNeeded — db-0 may still be running on n202 (online). The pod's status says that it has terminated, but no field manager in the chart value operator.kubeletManagers wrote that status. Find the manager with `kubectl -n shop get pod db-0 -o yaml --show-managed-fields`, and add it to that value."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Stopping — db-0 on n202 is being stopped.
  Exclusive: FALSE EvidenceMissing — db-0 may still be running on n202 (online).
  Suspended: FALSE Quorate
  Stalled: "TRUE FenceNeeded — db-0 may still be running on n202 (online). The pod's status says that it has terminated, but no field manager in the chart value operator.kubeletManagers wrote that status. Find the manager with `kubectl -n shop get pod db-0 -o yaml --show-managed-fields`, and add it to that value."
  ReadyToFailOver: "TRUE SuccessorReady — If n202 fails, the group starts on n208 once n202 is fenced."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested"
not done:
  - "Start of main: Waiting — The next pod waits for proof that db-0 on n202 stopped."
advice:
  - Add the field manager of the pod's status to the chart value operator.kubeletManagers — kubectl -n shop get pod db-0 -o yaml --show-managed-fields
look again: 15s
