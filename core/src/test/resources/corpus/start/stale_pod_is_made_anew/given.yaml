story: The gated pod is of a revision that its controller no longer makes.
proves: [B7]
group: {nodes: [n202, n208, n214]}
pods:
  db-0: gated, stale
