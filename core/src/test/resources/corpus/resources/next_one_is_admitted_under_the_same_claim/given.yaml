story: "The database is ready: the exporter is admitted, and the epoch stays."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: gated, held, resource exporter
