story: "The deletion is accepted: the boot in which it was found is written down before the fence."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, for 5m
pods:
  db-0: on n202, held, epoch 1, deleted, running
