story: "The node is dead: order means nothing any more, everything on it is deleted at once."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
nodes:
  n202: silent 30s, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
