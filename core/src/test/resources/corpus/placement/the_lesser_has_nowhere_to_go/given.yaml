story: "The group should leave n202 to the replica, and no other owner can take it: it stays, and says so."
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, room of shop/replica
  n208: online, cordoned
  n214: online, free memory 1
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, asks memory 4
groups:
  shop/replica: ready on n202, priority 10
