story: "The group starts after one that shares its node and cannot fail over."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
nodes:
  n202: online, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups: {shop/ledger: ready on n202; at risk}
