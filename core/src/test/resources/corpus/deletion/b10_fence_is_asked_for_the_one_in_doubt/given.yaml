story: "The group is being deleted, and its pod was deleted on a node that is silent: the fence is asked for all the same."
proves: [B10]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s, fenceable, fenced boot 1
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
