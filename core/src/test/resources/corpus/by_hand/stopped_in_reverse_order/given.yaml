story: "The exporter needs the database: it is stopped first."
group: {nodes: [n202, n208, n214], run: Stopped, resources: [db, exporter after db]}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
