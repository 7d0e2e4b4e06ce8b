story: "The fence covers the database alone: the exporter blocks the start on another node."
proves: [A1]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
nodes:
  n202: silent 60s, fenceable, fenced boot 1, fence succeeded of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, resource db, stopping in boot 1
  - exporter-0 on n202, resource exporter, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running, resource db
  exporter-0: on n202, held, epoch 1, deleted, running, resource exporter
