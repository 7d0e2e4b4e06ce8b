story: "Other nodes are to vote than those that did first. One part of the group never had a pod, as a quota takes none: the group does not wait for it."
group: {nodes: [n202, n208, n214], resources: [db, exporter]}
nodes:
  n202: online, allotted 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready, resource db
workloads: {db: StatefulSet db, exporter: "refused 30s ago: Deployment exporter: exceeded quota"}
agents: [halts db-0, outdated]
