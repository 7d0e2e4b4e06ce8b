story: "Another machine has the node's name, and its kubelet reports the deleted pod ended: that machine never ran it."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, for 5m
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet
