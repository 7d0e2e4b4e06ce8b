story: "Agents came to the nodes of a group that runs. Its next pod is halted once it has lost their votes."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
agents: [there]
