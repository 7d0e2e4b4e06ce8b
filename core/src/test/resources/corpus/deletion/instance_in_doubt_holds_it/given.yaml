story: The deleted group has a pod in doubt on a silent node.
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, running
