story: "A pod without a controller ran on the node that is silent: deleted, it would be gone for good. It goes on if the node comes back."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
workload: Pod db-0
