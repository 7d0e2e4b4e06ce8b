story: "Its Node is deleted, and a kubelet of that name says that the pod has ended. Another machine may have had the name in between: the word counts once the Node is back, and is that of the machine."
proves: [A11, A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, failed by kubelet
