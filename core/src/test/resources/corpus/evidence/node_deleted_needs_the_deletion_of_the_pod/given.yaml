story: "The Node object is gone, and the pod is not deleted yet: that comes first."
proves: [A1]
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, for 5m
pods:
  db-0: on n202, held, epoch 1, ready
