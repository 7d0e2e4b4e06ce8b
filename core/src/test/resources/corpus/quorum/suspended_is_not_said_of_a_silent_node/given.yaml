story: "The whole group is cut off: its pod is deleted, and nobody knows whether it stopped."
proves: [I4, C3]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s
  n208: silent 40s
  n214: silent 40s
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, running
