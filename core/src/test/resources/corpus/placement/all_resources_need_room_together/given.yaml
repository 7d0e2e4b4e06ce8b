story: The database alone would fit on n202, the database and its exporter do not.
proves: [P9]
group: {nodes: [n202, n208, n214], resources: [db, exporter after db]}
nodes:
  n202: online, free cpu 2.5
  n208: online, free cpu 3
pods:
  db-0: gated, held, resource db, asks cpu 2
  exporter-0: gated, held, resource exporter, asks cpu 1
