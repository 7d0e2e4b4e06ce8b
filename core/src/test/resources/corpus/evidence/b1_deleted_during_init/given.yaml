story: "Deleted while its init container ran: the application never began, and waits for ever."
proves: [B1]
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
      init: terminated
      db: waiting
