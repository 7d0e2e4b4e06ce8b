story: "The first owner has less memory free than the pod asks for: the next one is taken."
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, free cpu 8 memory 3
  n208: online, free cpu 8 memory 16
pods:
  db-0: gated, held, asks cpu 2 memory 4
