story: "A resource was renamed in the spec, and its workload not yet; n202 is cordoned, and the exporter may not start there. To leave would stop a database that then waits for a person."
group: {nodes: [n202, n208, n214], resources: [database, exporter]}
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
