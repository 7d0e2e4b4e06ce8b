story: Only the replica declares that it must be apart; it has the higher priority, so this group leaves n202.
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, room of shop/replica apart from this
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/replica: ready on n202, priority 10
