story: "The record says that an instance has stopped, and not what proves it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202, unproven
pods:
  db-0: on n202, held, epoch 3, ready
