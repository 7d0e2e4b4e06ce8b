story: "The pod is terminating and its kubelet answers: the deletion of the group waits."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, running
