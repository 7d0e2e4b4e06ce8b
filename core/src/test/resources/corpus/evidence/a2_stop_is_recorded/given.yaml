story: "The predecessor has stopped, its kubelet says: the record comes before the finalizer."
proves: [A2, A5]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-a on n202
pods:
  db-a: on n202, held, epoch 1, deleted, failed by kubelet
  db-b: gated
workload: Deployment db
