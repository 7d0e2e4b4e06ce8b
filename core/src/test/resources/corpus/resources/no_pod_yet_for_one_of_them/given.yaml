story: "The database runs, and nobody has labelled the exporter's template: it is told how."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
workloads: {db: StatefulSet db, exporter: none}
