story: "The exporter was taken out of the spec and runs on; the database was made anew and waits for a person to say what is meant."
group: {nodes: [n202, n208, n214], resources: [db]}
record:
  epoch: 1
  claim: held n202
  instances:
  - exporter-0 on n202, resource exporter
pods:
  db-0: gated, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
