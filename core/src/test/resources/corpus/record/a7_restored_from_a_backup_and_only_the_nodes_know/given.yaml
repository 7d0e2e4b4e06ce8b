story: "The whole API server came back from a backup. Its nodes have voted for later epochs since."
proves: [A7]
group: {nodes: [n202, n208, n214], shownEpoch: 2}
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
agents: [epoch 7]
