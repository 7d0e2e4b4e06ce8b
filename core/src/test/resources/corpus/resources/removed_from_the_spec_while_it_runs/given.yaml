story: "The exporter was taken out of the group and still runs: it stays known, is not stopped for a slip of the pen, and a person is told."
group: {nodes: [n202, n208, n214], resources: [db]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
