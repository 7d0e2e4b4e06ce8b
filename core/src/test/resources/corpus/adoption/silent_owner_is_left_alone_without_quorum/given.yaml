story: "A found pod on a silent owner, no quorum: nothing is done to it."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 30s
  n214: silent 30s
record:
  epoch: 0
  instances:
  - db-0 on n208, found
pods:
  db-0: on n208, held, ready
