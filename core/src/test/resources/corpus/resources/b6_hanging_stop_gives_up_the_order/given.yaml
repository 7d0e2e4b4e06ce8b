story: "The exporter does not stop and its node can be fenced: the database is deleted as well, so that one fence is evidence for both."
proves: [B6]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"], run: Stopped}
nodes:
  n202: online, fenceable
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, deleted 5m ago, running, resource exporter
