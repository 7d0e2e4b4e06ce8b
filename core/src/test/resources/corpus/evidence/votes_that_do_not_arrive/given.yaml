story: "The nodes reach the operator and not each other. That the group needs no votes is written down before they hear it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, withdrawn PEERS_UNREACHABLE]
