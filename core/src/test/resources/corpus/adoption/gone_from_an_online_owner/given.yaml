story: "Found, recorded, then force-deleted with its finalizer stripped: its trace stays in the record, and blocks."
proves: [A5, A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-0 on n208, found
pods:
  db-0/b: gated, held
