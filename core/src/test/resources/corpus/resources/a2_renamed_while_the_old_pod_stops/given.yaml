story: "The database is called database by now; its old pod, still named db, is terminating: the new one waits for it."
proves: [A2]
group: {nodes: [n202, n208, n214], resources: [database]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-a on n202, resource db
pods:
  db-a: on n202, held, epoch 1, deleted, running, resource db
  db-b: gated, held, resource database
workloads: {database: Deployment db}
