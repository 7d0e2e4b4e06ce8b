story: "The exporter has not been ready for an hour, and the database serves: elsewhere both would start anew, and that is what the group asks for."
group: {nodes: [n202, n208, n214], notReadyFor: 5m, resources: [db, exporter]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, running, not-ready 1h, resource exporter
