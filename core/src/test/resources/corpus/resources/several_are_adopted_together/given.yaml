story: "Database and exporter run on the same owner, found: one claim takes both over where they run."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
nodes:
  n208: online, allotted 1
record:
  epoch: 0
  instances:
  - db-0 on n208, resource db, found
  - exporter-0 on n208, resource exporter, found
pods:
  db-0: on n208, held, ready, resource db
  exporter-0: on n208, held, ready, resource exporter
