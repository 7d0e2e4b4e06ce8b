story: "All is ready, the Service too; nobody watches it, so it is looked at again."
group: {nodes: [n202, n208, n214], resources: [db, service object after db]}
objects: {service: "yes"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
