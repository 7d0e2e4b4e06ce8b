story: "Claimed: the pod gets the epoch and the finalizer."
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, ready
