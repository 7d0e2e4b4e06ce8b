story: "Both are deleted, one of them hangs: the fence covers both."
proves: [B6]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"], run: Stopped}
nodes:
  n202: online, fenceable, fenced boot 1
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, deleted, running, resource db
  exporter-0: on n202, held, epoch 1, deleted 5m ago, running, resource exporter
