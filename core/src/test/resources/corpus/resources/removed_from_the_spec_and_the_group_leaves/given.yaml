story: "The group leaves its node: what the spec no longer names is stopped and awaited like everything else."
group: {nodes: [n202, n208, n214], resources: [db]}
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202, resource db, stopped by StopProof
  - exporter-0 on n202, resource exporter
pods:
  db-0/b: gated, held, resource db
  exporter-0: on n202, held, epoch 1, ready, resource exporter
