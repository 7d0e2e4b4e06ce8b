story: "Two nodes can write its volume, and the group accepts that the last writes of a halted one arrive late."
group: {nodes: [n202, n208, n214], accepts: [SelfFenced]}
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
shared: {db-0: volume data has the access mode ReadWriteMany}
