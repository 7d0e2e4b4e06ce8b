story: "Most nodes will never vote for it again: its own has halted it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [sealed]
