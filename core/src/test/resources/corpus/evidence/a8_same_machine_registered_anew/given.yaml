story: "Somebody deleted the Node object, and the same machine registered again: its kubelet is believed."
proves: [A8, I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, registered anew
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet
