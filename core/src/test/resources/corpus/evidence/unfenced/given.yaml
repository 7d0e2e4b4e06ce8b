story: "The workload says that two may run: the silence of the node is enough, once the pod is deleted."
group: {nodes: [n202, n208, n214], accepts: [Unfenced]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
