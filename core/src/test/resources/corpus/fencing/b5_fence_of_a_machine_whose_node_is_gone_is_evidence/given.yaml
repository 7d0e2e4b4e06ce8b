story: "The provider says that the machine is off, of the boot in which the pod was deleted: that is the evidence."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing, fenceable, record down, fenced boot 1, fence succeeded of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
