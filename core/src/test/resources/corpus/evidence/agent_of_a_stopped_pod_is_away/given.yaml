story: "Its containers have ended, and its node's agent is away: without that a kubelet takes no pod away that has waited for one."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0: on n202, epoch 1, deleted, failed by kubelet
agents: [absent n202, awaited]
