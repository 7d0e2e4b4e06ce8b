story: "No room on n202 for a pod that nothing makes anew: it waits there, for it would not come back."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
workload: Pod db-0
pods:
  db-0: held, epoch 1, unschedulable
