story: "Not ready in time, and no other owner can: to stop it would help nobody."
proves: [B9]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db within 5m"]}
nodes:
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter, unready, for 6m
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, not-ready 6m, held, epoch 1, running, resource exporter, trouble ErrImagePull
