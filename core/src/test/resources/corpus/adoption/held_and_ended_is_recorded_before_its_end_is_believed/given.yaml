story: "Somebody took the gate off a pod that waited behind it. It ran and has ended, and no record says on which machine."
group: {nodes: [n202, n208, n214]}
pods:
  db-0: on n208, held, deleted, failed by kubelet
