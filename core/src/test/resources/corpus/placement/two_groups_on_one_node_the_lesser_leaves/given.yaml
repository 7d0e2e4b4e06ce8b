story: The constraint came after both ran on n202; the replica has the higher priority, so this group goes.
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, room of shop/replica
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/replica: ready on n202, priority 10
