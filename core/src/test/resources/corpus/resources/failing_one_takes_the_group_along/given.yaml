story: "The exporter failed three times in ten minutes: the group leaves the node with the database."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter, restarts 2
  failures:
  - "exporter on n202: 2 since 4m"
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, running, resource exporter, restarts 3
