story: "The group accepts no taint: it waits for the node."
proves: [A9]
group: {nodes: [n202, n208, n214], accepts: []}
nodes:
  n202: silent 40s, out-of-service
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
