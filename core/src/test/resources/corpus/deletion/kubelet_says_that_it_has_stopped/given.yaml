story: "The pod is terminating when the group is deleted: its end is awaited and recorded."
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet
