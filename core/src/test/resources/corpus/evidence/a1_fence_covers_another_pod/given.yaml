story: "The fence was asked for before this pod was deleted: it does not cover it, for the node's next boot could have started it."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fenceable, fenced boot 1, fence succeeded of boot 1 covers other-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
