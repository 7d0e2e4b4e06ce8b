story: "The database runs and is not ready: the exporter stays at the gate."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db, unready
pods:
  db-0: on n202, held, epoch 1, running, resource db
  exporter-0: gated, held, resource exporter
