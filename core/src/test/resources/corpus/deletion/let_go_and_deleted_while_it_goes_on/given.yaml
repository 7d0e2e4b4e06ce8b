story: "kubectl delete -f of the group and its StatefulSet: the pod has been let go, and is being deleted. The deletion does not wait for its end."
proves: [I6]
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 3
  claim: released n202 because GroupDeleted
pods:
  db-0: on n202, epoch 3, deleted, running
