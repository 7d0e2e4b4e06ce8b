story: "A pod that was never gated waits for a node: nothing is started beside it."
proves: [A6]
group: {nodes: [n202, n208, n214]}
pods:
  db-0: unbound, held
  db-1: gated, held
workload: Deployment db
