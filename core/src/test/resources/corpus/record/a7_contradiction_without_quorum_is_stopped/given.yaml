story: "Nothing says which of two is right; without quorum neither is, and the one that was not deleted stops as well."
proves: [I4, A7]
group: {nodes: [n202, n208, n214], quorum: MinimumOnline 3}
nodes:
  n202: online, another machine
  n214: silent 40s
record:
  epoch: 1
  instances:
  - "db-0 on n202, epoch 1"
  - "db-1 on n208, epoch 1"
pods:
  db-0: on n202, held, epoch 1, deleted, running
  db-1: on n208, held, epoch 1, ready
