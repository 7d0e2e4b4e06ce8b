story: "n202 is cordoned, and somebody deletes the exporter: it may not start there again, so the group goes where all of it can run."
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: gated, held, resource exporter
