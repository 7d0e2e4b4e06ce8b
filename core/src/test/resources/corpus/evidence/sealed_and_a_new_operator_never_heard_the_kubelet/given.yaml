story: "The operator has just begun, and never heard of the kubelet: it may live, and stops the instance in its time."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 12s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [apart n202, free, sealed]
