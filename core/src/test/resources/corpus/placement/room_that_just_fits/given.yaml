story: What is free is exactly what the pod asks for.
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, free cpu 2 memory 4
pods:
  db-0: gated, held, asks cpu 2 memory 4
