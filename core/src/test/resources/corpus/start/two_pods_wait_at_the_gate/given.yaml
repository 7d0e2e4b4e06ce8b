story: "Two gated pods: nothing says which one it is to be."
proves: [A2]
group: {nodes: [n202, n208, n214]}
pods:
  db-a: gated
  db-b: gated
workload: Deployment db
