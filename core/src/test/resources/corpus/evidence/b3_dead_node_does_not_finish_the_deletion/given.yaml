story: "Proven stopped on a dead node: deleted with grace 0 first, or the name stays taken."
proves: [B3]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, out-of-service
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0: on n202, held, epoch 1, deleted, running
