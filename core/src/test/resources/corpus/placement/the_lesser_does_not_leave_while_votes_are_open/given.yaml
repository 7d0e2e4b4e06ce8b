story: "Two owners have not been heard of since the operator started: nobody is moved before quorum is certain."
proves: [P8]
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, room of shop/replica
  n208: unproven 3s
  n214: unproven 3s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/replica: ready on n202, priority 10
