story: "Two of its nodes were replaced while it ran: it goes on under a new epoch, before those are gone that voted first."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, outdated]
