story: "The stop hangs, and nothing can fence the node: a person is told where to look."
proves: [B6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
