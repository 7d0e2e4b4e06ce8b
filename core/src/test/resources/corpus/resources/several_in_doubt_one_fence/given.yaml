story: "Both are deleted and noted, and the node is silent: one fence is asked for, for both."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
nodes:
  n202: silent 30s, fenceable, fenced boot 1
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, resource db, stopping in boot 1
  - exporter-0 on n202, resource exporter, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running, resource db
  exporter-0: on n202, held, epoch 1, deleted, running, resource exporter
