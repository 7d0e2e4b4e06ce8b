story: "While its pod stops, no new epoch begins: what is let through next would not know of it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
  db-0/b: gated, held
agents: [halts db-0, outdated]
