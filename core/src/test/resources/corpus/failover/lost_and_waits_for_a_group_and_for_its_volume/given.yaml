story: "The group would have to wait for another one first, which passes; but its volume is on the lost node, which does not."
group: {nodes: [n202, n208, n214], constraints: [start after shop/cache]}
nodes:
  n202: silent 40s, fenceable
  n208: "online, barrier volume disk cannot be reached from there"
  n214: "online, barrier volume disk cannot be reached from there"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/cache: starting on n202
