story: "The database fails and has to move. The exporter beside it was taken out of the spec: it is stopped with the rest, and keeps nothing back."
group: {nodes: [n202, n208, n214], resources: [db], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db, restarts 3
  - exporter-0 on n202, resource exporter
  failures:
  - "db on n202: 3 since 5m"
pods:
  db-0: on n202, held, epoch 1, running, restarts 3, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
