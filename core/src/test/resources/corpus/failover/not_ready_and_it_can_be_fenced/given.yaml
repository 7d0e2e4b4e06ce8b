story: "The active node is not Ready for the grace period, and there is a way to fence it: the group leaves."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: not-ready 25s, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running
