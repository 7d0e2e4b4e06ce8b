story: "The record has evidence, and the pod runs and was never deleted: it counts as running again."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0: on n202, held, epoch 3, ready
  db-1: gated, held
workload: Deployment db
