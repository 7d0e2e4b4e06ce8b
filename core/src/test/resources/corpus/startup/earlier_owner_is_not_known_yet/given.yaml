story: The operator has just come up and has heard of two owners, not yet of the first. That one may renew any second.
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 3s
pods:
  db-0: gated, held
