story: "n202 is cordoned, a stop hangs there, and nothing can fence it: the group could start nowhere else yet, so what runs goes on."
group: {nodes: [n202, n208, n214], resources: [db, exporter, web]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, held, epoch 1, deleted 20m ago, running, resource exporter
  web-0: gated, held, resource web
