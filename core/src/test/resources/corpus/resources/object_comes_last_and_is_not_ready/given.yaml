story: "The database is ready, the Service that stands for it is not: the group is not active yet."
group: {nodes: [n202, n208, n214], resources: [db, service object after db]}
objects:
  service: "no: Service orders-db has no cluster IP"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
