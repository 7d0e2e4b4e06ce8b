story: "Two strangers on two owners: which one is the database, only a person knows."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-a on n202, found
  - db-b on n208, found
pods:
  db-a: on n202, held, ready
  db-b: on n208, held, ready
workload: Deployment db
