story: "The exporter cannot be scheduled, and no other owner can take the group: the database runs on."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
nodes:
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter, unready
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: unbound, held, epoch 1, unschedulable, resource exporter
