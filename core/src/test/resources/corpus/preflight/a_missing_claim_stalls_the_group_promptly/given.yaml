story: "The pod cannot be scheduled because its claim is gone. No node is avoided for that."
group: {nodes: [n1, n2, n3]}
next:
  failures: {db-0: "EVERYWHERE persistentvolumeclaim data not found"}
  risks: {DependencyMissing: "PersistentVolumeClaim data does not exist."}
record:
  epoch: 3
  claim: held n1
  instances: ["db-0 on n1, unready"]
pods:
  db-0: unbound, held, epoch 3, not-ready 20s
