story: "The pod is bound to another node than the record says: evidence has to concern the node where it is."
proves: [A4, A7]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n208, held, epoch 1, running
