story: "Every owner is short of something: nothing is started, and each shortage is told."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, free cpu 1 memory 64
  n208: online, free cpu 8 memory 2
  n214: online, free cpu 0 memory 0
pods:
  db-0: gated, held, asks cpu 2 memory 4
