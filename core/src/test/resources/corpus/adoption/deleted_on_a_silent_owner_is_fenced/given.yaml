story: "Somebody deleted the found pod, and its node is silent: it is fenced like any other."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 30s, fenceable, fenced boot 1
record:
  epoch: 0
  instances:
  - db-0 on n208, found, stopping in boot 1
pods:
  db-0: on n208, held, deleted, running
