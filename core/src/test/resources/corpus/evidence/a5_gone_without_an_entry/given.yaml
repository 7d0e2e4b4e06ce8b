story: "Somebody stripped the finalizer and forced the deletion: absence is no evidence."
proves: [A5, A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0/b: gated
