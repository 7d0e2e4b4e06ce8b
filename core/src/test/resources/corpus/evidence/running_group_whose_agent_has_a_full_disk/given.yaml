story: "The agent of its node can't write down what it is told: the group runs on by the votes that it has, and says so."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, troubled n202]
