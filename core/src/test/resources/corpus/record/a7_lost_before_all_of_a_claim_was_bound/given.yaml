story: "When the record was lost the exporter was let through and not bound yet. Now it runs beside the database: what one claim let through."
proves: [A7]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  instances:
  - "db-0 on n208, epoch 1, resource db"
  - "exporter-0 on n208, epoch 1, resource exporter"
pods:
  db-0: on n208, held, epoch 1, ready, resource db
  exporter-0: on n208, held, epoch 1, ready, resource exporter
workloads: {db: StatefulSet db, exporter: StatefulSet exporter}
