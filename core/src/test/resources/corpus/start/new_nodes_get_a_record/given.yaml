story: A group lists nodes that no group listed before.
proves: [P2]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, no record
  n208: silent 30s, no record
  n214: missing, no record
pods:
  db-0: gated
