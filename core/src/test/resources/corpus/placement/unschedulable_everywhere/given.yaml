story: "The scheduler has refused every owner, one after the other: the pod waits on the last one, and a person is asked."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n214
  avoided:
  - "n202 for 4m because Unschedulable: Too many pods"
  - "n208 for 4m because Unschedulable: Too many pods"
  instances:
  - db-0 on n214, unready
pods:
  db-0: unbound, held, epoch 3, unschedulable
