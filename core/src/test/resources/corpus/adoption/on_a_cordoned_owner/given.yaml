story: "The database runs on a cordoned owner: it is adopted where it runs, and not moved."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned, allotted 1
record:
  epoch: 0
  instances:
  - db-0 on n208, found
pods:
  db-0: on n208, held, ready
