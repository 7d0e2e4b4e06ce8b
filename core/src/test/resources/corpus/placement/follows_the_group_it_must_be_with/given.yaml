story: "The cache has moved to n208: the group follows."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/cache: ready on n208
