story: "The database was made anew: it is let through again, and the exporter above it is left alone."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db, stopped by StopProof
  - exporter-0 on n202, resource exporter
pods:
  db-0/b: gated, held, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
