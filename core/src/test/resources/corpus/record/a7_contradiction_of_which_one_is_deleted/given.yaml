story: "Of two that may run one is deleted, and its machine has lost its name to another: what is missing is no choice, but proof."
proves: [A7, A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine
record:
  epoch: 1
  instances:
  - "db-0 on n202, epoch 1"
  - "db-1 on n208, epoch 1"
pods:
  db-0: on n202, held, epoch 1, deleted, running
  db-1: on n208, held, epoch 1, ready
