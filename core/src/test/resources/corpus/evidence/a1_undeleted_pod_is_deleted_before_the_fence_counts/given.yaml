story: "The node is declared off while the pod is not deleted: a reboot would start it again."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 45s, out-of-service
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running
