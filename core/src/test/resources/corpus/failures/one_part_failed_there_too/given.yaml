story: "The exporter's image cannot be pulled, here as on n208 before: the database is not stopped for trying that again."
group: {nodes: [n202, n208], witness: ControlPlane, resources: [db, "exporter after db"]}
record:
  epoch: 2
  claim: held n202 because StartTimeout
  instances:
  - db-0 on n202, resource db, for 11m
  - exporter-0 on n202, resource exporter, unready, for 11m
  history:
  - 2 from n208 to n202 because StartTimeout 11m ago
pods:
  db-0: on n202, held, epoch 2, ready, resource db
  exporter-0: on n202, not-ready 11m, held, epoch 2, resource exporter, trouble ErrImagePull
