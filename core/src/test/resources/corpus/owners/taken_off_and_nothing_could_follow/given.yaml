story: "The active node is taken off the list while the group that must be ready first is missing: stopped, it could not start again."
proves: [A10]
group: {nodes: [n208, n214, n220], constraints: [start after shop/ledger]}
nodes:
  n202: online
groups:
  shop/ledger: gone
record:
  owners: [n208, n214, n220]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
