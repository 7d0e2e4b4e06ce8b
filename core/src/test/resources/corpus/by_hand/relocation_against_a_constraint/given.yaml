story: "The replica is on the node asked for, and the groups must be apart: a request overrides no constraint."
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance to n208 for 30m
groups:
  shop/replica: ready on n208
