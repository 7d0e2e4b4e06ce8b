story: The cluster starts; one of three owners is there.
proves: [P8]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 30s
  n214: missing
pods:
  db-0: gated
