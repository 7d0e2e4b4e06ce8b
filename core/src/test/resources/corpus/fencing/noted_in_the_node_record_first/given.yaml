story: "Silent, deleted, fenceable: the node's record says so first, so that a claim on this boot fails."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
