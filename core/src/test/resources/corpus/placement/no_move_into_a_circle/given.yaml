story: "Each of two groups was told to follow the other. Stopped, neither could start again: both stay."
group: {name: a, nodes: [n202, n208, n214], constraints: [same node as shop/b]}
groups:
  shop/b: ready on n208; same node as shop/a
record:
  epoch: 1
  claim: held n202
  instances:
  - a-0 on n202
pods:
  a-0: on n202, held, epoch 1, ready
