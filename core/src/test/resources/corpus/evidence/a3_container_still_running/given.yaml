story: The phase is Failed, and a container still runs.
proves: [A3]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0:
    state: on n202, held, epoch 1, deleted, failed by kubelet
    containers:
      db: terminated
      sidecar: running
