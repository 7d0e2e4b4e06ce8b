story: "The group says that two may run: a silent node does not hold its deletion."
group: {nodes: [n202, n208, n214], deleting: true, accepts: [Unfenced]}
nodes:
  n202: silent 10m
record:
  epoch: 3
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 3, ready
