story: "What ran under the epoch before never had these votes: that they are gone proves nothing of it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 2
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, epoch 1, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [sealed]
