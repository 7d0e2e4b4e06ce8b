story: "The fence succeeded: the end is recorded before the finalizer goes."
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 60s, fenceable, fenced boot 1, fence succeeded of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
