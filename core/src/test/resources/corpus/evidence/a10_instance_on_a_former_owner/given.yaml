story: "The dead node was taken off the list: it still matters while its instance is not settled."
proves: [A10]
group: {nodes: [n208, n210, n214]}
nodes:
  n202: silent 40s, out-of-service
record:
  epoch: 1
  claim: released n202 because OwnerRemoved
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
