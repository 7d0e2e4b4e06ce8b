story: "Released: the pod goes on without the finalizer."
proves: [B4]
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 1
  claim: released n202 because GroupDeleted
pods:
  db-0: on n202, held, epoch 1, ready
