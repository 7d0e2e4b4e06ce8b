story: Two owners have not been Ready for the grace period.
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: not-ready 25s
  n214: not-ready 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
