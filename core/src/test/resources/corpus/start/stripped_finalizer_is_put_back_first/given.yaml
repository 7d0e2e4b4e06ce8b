story: Somebody took the finalizer off the pod after it was admitted. It is put back before the gate opens.
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated
