story: "The preflight check never delays the failover from a lost node."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 25s, fenceable"}
next: {risks: {DependencyMissing: "PersistentVolumeClaim data is being deleted."}}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
