story: "The Deployment orders was named db and is named exporter by now, and its old pod still runs: the new one waits for it."
proves: [A2]
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-a on n202, resource db
  workloads: {db: Deployment orders, exporter: Deployment metrics}
pods:
  db-a: on n202, held, epoch 1, deleted, running, resource db
  db-b: gated, held, resource exporter
workloads: {db: none, exporter: Deployment orders}
