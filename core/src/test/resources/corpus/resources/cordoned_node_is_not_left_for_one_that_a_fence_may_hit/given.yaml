story: "n202 is cordoned, and the exporter may not start there; n208 has just booted, and the fence of its last boot may still switch it off."
group: {nodes: [n202, n208], resources: [db, exporter]}
nodes:
  n202: online, cordoned
  n208: online, boot 2, fence running of boot 1 covers other-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: gated, held, resource exporter
