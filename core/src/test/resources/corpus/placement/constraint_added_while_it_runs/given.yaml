story: "The group runs, and is to be apart from its replica from now on: its room says so, for the replica to see."
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, apart from nobody
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/replica: ready on n202, priority -5
