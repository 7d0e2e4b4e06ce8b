story: "Nothing is heard of n202 just now, and this group waits longer than others before it believes in a loss: the exporter waits, the database runs on."
group: {nodes: [n202, n208, n214], resources: [db, exporter], grace: 60s}
nodes:
  n202: silent 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: gated, held, resource exporter
