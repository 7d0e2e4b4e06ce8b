story: "The cache is being moved and active nowhere: there is nothing to follow yet."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/cache: idle
