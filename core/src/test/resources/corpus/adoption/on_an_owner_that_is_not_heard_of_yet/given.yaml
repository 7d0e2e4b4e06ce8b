story: The operator has just started, and the owner on which the database was found is not heard of yet. The others have a quorum; the database is adopted only where it is known to run.
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 3s
record:
  epoch: 0
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, ready
