story: Somebody took the finalizer off the running pod.
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, epoch 1, ready
