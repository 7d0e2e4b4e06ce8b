story: "The running pod keeps a deleted claim alive, so it is not stopped for a failback."
group: {nodes: [n1, n2, n3], failback: Automatic}
next: {risks: {DependencyMissing: "PersistentVolumeClaim data is being deleted."}}
record:
  epoch: 3
  claim: held n2
  instances: [db-0 on n2]
pods:
  db-0: on n2, held, epoch 3, ready
