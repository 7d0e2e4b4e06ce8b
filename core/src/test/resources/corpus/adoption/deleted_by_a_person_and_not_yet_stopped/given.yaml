story: Somebody deletes the database that was found, and it is still stopping. It is not adopted; nothing is started until it has stopped.
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, deleted, running
  db-0/2: gated, held
