story: "The node renewed its Lease under the taint and is silent again: the taint proves nothing."
proves: [A9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s, contradicted
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
