story: "The home node is cordoned: it votes, and the next owner is taken."
proves: [P6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
pods:
  db-0: gated, held
