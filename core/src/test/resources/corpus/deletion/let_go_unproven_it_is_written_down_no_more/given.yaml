story: "The group says that two may run, and is deleted: what runs on a silent node has left its record, and stays out of it."
proves: [I6]
group: {nodes: [n202, n208, n214], deleting: true, accepts: [Unfenced]}
nodes:
  n202: silent 10m
record:
  epoch: 3
  claim: released n202 because GroupDeleted
pods:
  db-0: on n202, held, epoch 3, ready
