story: "The agent hangs, and the guard has halted the instance: its kubelet cannot stop it. Its time is over."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 3s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
agents: [apart n202, free, sealed]
