story: "Both have the same priority: the name decides, so that not both leave."
group: {name: zeta, nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, room of shop/replica
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/replica: ready on n202
