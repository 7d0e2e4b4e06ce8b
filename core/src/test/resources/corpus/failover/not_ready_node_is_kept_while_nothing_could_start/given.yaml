story: "The node is not Ready, and its database serves. Stopped, it would wait for a group that does not exist."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
nodes:
  n202: not-ready 30s, fenceable
groups:
  shop/ledger: gone
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
