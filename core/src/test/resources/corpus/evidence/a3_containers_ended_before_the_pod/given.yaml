story: "The deleted pod's container has ended, and its kubelet has not yet said that the pod is over: something of it may follow."
proves: [A3]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0:
    state: on n202, held, epoch 1, deleted, running
    containers:
      db: terminated
