story: "Both ran on the lost node. The other one moves first: nobody is needed for that."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
nodes:
  n202: silent 40s, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/cache: starting on n202
