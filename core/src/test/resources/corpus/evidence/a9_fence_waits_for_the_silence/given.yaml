story: "Deleted, declared off, and heard of a few seconds ago: no evidence yet."
proves: [A9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 5s, out-of-service
record:
  epoch: 1
  claim: released n202 because OwnerRemoved
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
