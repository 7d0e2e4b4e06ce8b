story: "The operator has just started and has seen one renewal: neither quorate nor not."
proves: [P8]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: unproven 3s
  n214: unproven 3s
pods:
  db-0: gated
