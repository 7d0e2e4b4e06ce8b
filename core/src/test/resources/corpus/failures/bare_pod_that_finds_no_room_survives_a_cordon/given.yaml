story: "A pod that nothing makes anew waits for room on n202, and the node is cordoned: deleted for that, it would be gone."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
workload: Pod db-0
pods:
  db-0: held, epoch 1, unschedulable
