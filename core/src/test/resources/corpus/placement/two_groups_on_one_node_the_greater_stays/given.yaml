story: Both groups are on n202 and must be apart; this one has the higher priority and stays.
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica], priority: 10}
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
  shop/replica: ready on n202
