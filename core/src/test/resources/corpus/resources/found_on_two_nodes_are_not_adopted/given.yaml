story: "Database and exporter were found on two nodes: no claim can be right for both."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 0
  instances:
  - db-0 on n202, resource db, found
  - exporter-0 on n208, resource exporter, found
pods:
  db-0: on n202, held, ready, resource db
  exporter-0: on n208, held, ready, resource exporter
