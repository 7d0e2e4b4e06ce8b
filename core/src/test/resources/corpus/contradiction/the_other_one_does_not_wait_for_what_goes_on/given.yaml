story: "Two databases run, and the claim says which is right: the other one is stopped, though what needs a database goes on."
group: {nodes: [n202, n208, n214], resources: [db, exporter after db]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-a on n202, resource db
  - exporter-0 on n202, resource exporter
  - db-b on n208, epoch 2, resource db
pods:
  db-a: on n202, held, epoch 3, ready, resource db
  db-b: on n208, held, epoch 2, ready, resource db
  exporter-0: on n202, held, epoch 3, ready, resource exporter
