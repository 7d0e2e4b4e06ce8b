story: "The operator has just begun, and never heard of the node. Its other nodes know that it is lost: the group leaves it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 12s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, apart n202, free]
