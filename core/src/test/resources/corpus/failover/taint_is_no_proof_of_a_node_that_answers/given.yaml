story: "The stop hangs, and somebody has set the out-of-service taint; but the node is heard of: the taint helps only once it is off."
proves: [A9, B6]
group: {nodes: [n202, n208, n214], accepts: [OutOfService]}
nodes:
  n202: online, out-of-service
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
