story: "Two of four owners are on line: no majority."
proves: [P6]
group: {nodes: [n202, n208, n214, n216]}
nodes:
  n202: silent 30s
  n208: silent 30s
pods:
  db-0: gated
