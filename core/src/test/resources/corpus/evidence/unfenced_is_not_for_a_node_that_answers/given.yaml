story: "Two may run, and the node answers: its stop is awaited all the same."
group: {nodes: [n202, n208, n214], accepts: [Unfenced]}
nodes:
  n202: online
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, for 5m
pods:
  db-0: on n202, held, epoch 1, deleted, running
