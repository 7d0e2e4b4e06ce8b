story: "The ledger has failed after the group started: start after is about starting alone."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/ledger: idle
