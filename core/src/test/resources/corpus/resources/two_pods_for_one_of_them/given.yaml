story: "Two exporters wait at the gate: neither passes, and the database is not disturbed."
proves: [A2]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-a: gated, resource exporter
  exporter-b: gated, resource exporter
workloads: {db: StatefulSet db, exporter: Deployment exporter}
