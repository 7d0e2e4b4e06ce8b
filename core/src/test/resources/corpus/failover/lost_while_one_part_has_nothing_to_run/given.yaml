story: "The active node is silent. One part of the group is scaled down to nothing: that keeps the other from no node."
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
nodes:
  n202: silent 40s, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
workloads: {db: StatefulSet db, exporter: "idle: Deployment exporter: spec.replicas is 0; set 1 to run it"}
