story: "Its Lease still looks alive. But the other nodes have lost it, and it does not say that it has lost its votes: the group leaves it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 9s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, apart n202, free]
