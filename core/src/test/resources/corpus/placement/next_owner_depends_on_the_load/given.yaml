story: "The least loaded owner may be another one by the time the group moves."
group: {nodes: [n202, n208, n214], failover: LeastLoaded}
nodes:
  n202: online, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
