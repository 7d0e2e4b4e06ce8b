story: "The node's method is a person: the group says that it waits for one, and for which fence."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 2m, fenceable by a person, fence running of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
