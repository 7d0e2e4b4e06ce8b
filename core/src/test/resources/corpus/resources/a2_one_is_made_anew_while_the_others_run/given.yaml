story: "Somebody deleted the exporter: its next pod waits until it is proven stopped; the database goes on."
proves: [A2]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-a on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-a: on n202, held, epoch 1, deleted, running, resource exporter
  exporter-b: gated, held, resource exporter
workloads: {db: StatefulSet db, exporter: Deployment exporter}
