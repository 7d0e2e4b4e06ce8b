story: "Two nodes cannot tell which of them is cut off, though both have agents."
group: {nodes: [n202, n208], quorum: AtLeastOne}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
agents: [there]
