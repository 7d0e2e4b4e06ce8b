story: "The first owner is about to be rebooted by somebody else: it votes, and the next one is claimed."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, remediated
  n214: silent 25s
pods:
  db-0: gated, held
