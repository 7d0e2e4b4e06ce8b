story: "The exporter is not ready in its five minutes: the whole group leaves the node, for it must be on one."
proves: [B9]
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db within 5m"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n202, resource exporter, unready, for 6m
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n202, not-ready 6m, held, epoch 1, running, resource exporter, trouble FailedMount of volume metrics
