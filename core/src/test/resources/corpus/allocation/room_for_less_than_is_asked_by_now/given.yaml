story: "The room on n202 was allotted when the pod asked for less. Others would count on the rest: it is allotted anew before the claim."
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, free cpu 4, allotted 1 for cpu 1
pods:
  db-0: gated, held, asks cpu 3
