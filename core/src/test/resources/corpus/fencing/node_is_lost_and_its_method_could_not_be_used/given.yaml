story: "Nothing is deleted in vain: what ran there goes on if the node comes back, and a mended method is used."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, broken method
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running
