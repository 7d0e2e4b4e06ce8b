story: "A found pod that runs goes on without the finalizer."
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 0
  instances:
  - db-0 on n208, found
pods:
  db-0: on n208, held, ready
