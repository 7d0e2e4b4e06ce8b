story: "The predecessor is proven stopped: the successor is admitted under the same claim."
proves: [A2]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-a on n202, stopped by StopProof
pods:
  db-b: gated, held
workload: Deployment db
