story: "Two pods of the same workload were found on one owner: neither is adopted, neither is stopped."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-a on n208, found
  - db-b on n208, found
pods:
  db-a: on n208, held, ready
  db-b: on n208, held, ready
workload: Deployment db
