story: "A pod without a controller runs as any other; but if its node were lost, nothing would make it anew, and the group says so."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable
workload: Pod db-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
