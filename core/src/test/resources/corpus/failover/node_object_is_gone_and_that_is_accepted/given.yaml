story: "The provider deletes machines before nodes, and the group says so: the pod is deleted, and then the next owner may have it."
proves: [B5]
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
