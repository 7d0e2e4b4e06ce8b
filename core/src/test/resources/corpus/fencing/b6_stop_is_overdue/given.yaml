story: "The node answers, and the stop hangs beyond the timeout: the node is fenced."
proves: [B6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable, fenced boot 1
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
