story: The active node is declared off, and every other owner is cordoned.
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, out-of-service
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
