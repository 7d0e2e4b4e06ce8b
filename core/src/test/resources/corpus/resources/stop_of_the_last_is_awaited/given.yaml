story: "The exporter is being stopped: the database still waits for its turn."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"], run: Stopped}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, deleted, running, resource exporter
