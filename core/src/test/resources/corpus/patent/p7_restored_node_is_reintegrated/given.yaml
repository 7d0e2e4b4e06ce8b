story: "A lost owner serves again: its vote counts, and nothing moves back by itself."
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, record down
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
