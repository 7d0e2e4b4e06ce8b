story: "No fencing method is declared, and the platform does not let the agents run: the group says both."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
agents: [absent n202 and n208]
