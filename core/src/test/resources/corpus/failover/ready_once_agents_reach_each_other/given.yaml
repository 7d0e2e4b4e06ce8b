story: "A firewall keeps the agents of its nodes apart: it runs without their votes, and they prove nothing."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: withdrawn
pods:
  db-0: on n202, held, epoch 1, ready
agents: [there, awaited]
