story: "The database fails, as it did on n208 an hour ago; the exporter that needs it says that it is ready. n214 has not been tried yet."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m", resources: [db, "exporter after db"]}
record:
  epoch: 2
  claim: held n202 because ApplicationFailures
  instances:
  - db-0 on n202, resource db, restarts 3
  - exporter-0 on n202, resource exporter
  failures:
  - "db on n202: 3m 2m 1m"
  history:
  - 2 from n208 to n202 because ApplicationFailures 50m ago
pods:
  db-0: on n202, held, epoch 2, running, restarts 3, resource db
  exporter-0: on n202, held, epoch 2, ready, resource exporter
