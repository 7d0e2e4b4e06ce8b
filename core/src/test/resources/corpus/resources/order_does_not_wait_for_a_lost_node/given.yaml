story: "Without quorum all is to be stopped, the exporter before the database. The exporter's node does not answer: the database does not run on for that."
group: {nodes: [n202, n208, n214], resources: [db, "exporter after db"]}
nodes:
  n208: silent 5m
  n214: silent 5m
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202, resource db
  - exporter-0 on n208, found, resource exporter, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  exporter-0: on n208, held, deleted, running, resource exporter
