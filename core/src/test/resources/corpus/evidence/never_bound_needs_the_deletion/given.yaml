story: "Let through and not bound: as long as it is not deleted the scheduler may still bind it."
proves: [B2]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: unbound, held, epoch 1
