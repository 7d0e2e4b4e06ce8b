story: "The node is not Ready, nor is its database. The group that has to be there first is starting: until then nothing would be won."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
nodes:
  n202: not-ready 5m, fenceable
groups:
  shop/ledger: starting on n208
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running
