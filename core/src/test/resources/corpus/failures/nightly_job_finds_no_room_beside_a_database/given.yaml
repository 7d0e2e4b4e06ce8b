story: "The nightly backup finds no room beside the database: the database is not stopped for it."
group: {nodes: [n202, n208, n214], resources: [db, backup]}
workloads: {backup: Job backup-29}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - backup-29 on n202, resource backup, unready
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  backup-29: unbound, held, epoch 1, unschedulable, resource backup
