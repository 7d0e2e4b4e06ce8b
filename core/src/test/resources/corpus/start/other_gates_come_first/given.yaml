story: "Somebody else holds the pod too: its gate is opened last."
proves: [B9]
group: {nodes: [n202, n208, n214]}
pods:
  db-0: gated, other gate example.com/quota
