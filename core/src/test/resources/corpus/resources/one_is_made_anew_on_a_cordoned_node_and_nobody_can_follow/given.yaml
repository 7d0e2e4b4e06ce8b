story: "The same, and no other owner can take the group: the database runs on, and the group says what the exporter waits for."
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
nodes:
  n202: online, cordoned
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: gated, held, resource exporter
