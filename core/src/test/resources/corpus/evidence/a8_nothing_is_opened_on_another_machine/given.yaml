story: "The exporter had been admitted when its node was set up anew on another machine, while the old one may run the database: its gate stays closed."
proves: [I1, A8]
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
nodes:
  n202: online, another machine, boot 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-a on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet, resource db
  exporter-a: gated, held, resource exporter
workloads: {db: StatefulSet db, exporter: Deployment exporter}
