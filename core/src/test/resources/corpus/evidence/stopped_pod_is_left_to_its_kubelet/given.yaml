story: "Its containers have ended. Its kubelet takes it away with the help of the node's agent, which is there."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0: on n202, epoch 1, deleted, failed by kubelet
agents: [awaited]
