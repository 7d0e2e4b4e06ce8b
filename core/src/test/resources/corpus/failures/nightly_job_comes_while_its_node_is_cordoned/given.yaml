story: "The node is cordoned, and the nightly backup is due: the database is not stopped for it."
group: {nodes: [n202, n208, n214], resources: [db, backup]}
workloads: {backup: Job backup-29}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  backup-29: gated, held, resource backup
