story: A Deployment with rolling updates.
proves: [A2]
group: {nodes: [n202, n208, n214]}
pods:
  db-0: gated
workload: 'invalid: Deployment db: spec.strategy.type is RollingUpdate; set it to Recreate'
