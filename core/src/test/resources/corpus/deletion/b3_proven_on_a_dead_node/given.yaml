story: "Proven stopped on a dead node: deleted with grace 0 first, or the object outlives its group."
proves: [B3]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0: on n202, held, epoch 1, deleted, running
