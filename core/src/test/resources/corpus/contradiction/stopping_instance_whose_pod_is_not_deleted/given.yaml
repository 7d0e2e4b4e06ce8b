story: "The record says that the deletion of db-0 was accepted, and its pod is not deleted: a part of etcd is older than the rest. No fence is asked for a pod that its node would start again."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, running
