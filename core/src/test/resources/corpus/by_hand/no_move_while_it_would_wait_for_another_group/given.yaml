story: "The ledger is not ready: the group is not taken off its node, for it would then wait for the ledger."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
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
  shop/ledger: idle
