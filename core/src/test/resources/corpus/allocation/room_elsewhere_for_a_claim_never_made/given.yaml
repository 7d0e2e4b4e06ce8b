story: "Room was allotted on n202, which was cordoned before the claim: the next owner is allotted; the old room goes with the claim."
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned, allotted 1
pods:
  db-0: gated, held
