story: Three owners could run it; one of them, the first, is claimed.
proves: [P1, P8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
pods:
  db-0: gated, held
