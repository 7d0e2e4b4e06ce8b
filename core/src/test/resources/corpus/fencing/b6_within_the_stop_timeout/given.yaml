story: "The node answers and the stop takes its time: nobody is fenced before the timeout."
proves: [B6]
group: {nodes: [n202, n208, n214], stopTimeout: 5m}
nodes:
  n202: online, fenceable
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
