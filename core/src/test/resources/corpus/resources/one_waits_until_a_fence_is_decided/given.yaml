story: "A fence was asked for a stop that has ended since: it is withdrawn in a moment, and nothing that runs is stopped for it."
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
nodes:
  n202: online, fenceable, fenced boot 1, fence running of boot 1 covers exporter-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0/b: gated, held, resource exporter
