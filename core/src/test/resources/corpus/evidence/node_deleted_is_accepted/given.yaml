story: "The Node object is gone, and the group says that its provider deletes machines first."
proves: [A11]
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
