story: "Its node says that it does not halt the instance any more: from now on votes prove nothing of it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [loose db-0]
