story: "Its nodes have sealed an earlier epoch. Of the one that it runs under they may still vote."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 2
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 2, deleted, running
agents: [sealed 1]
