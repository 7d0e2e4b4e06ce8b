story: "The second owner has been up long enough, the first not yet: the group waits for the first, and moves once."
group: {nodes: [n202, n208, n214], failback: "Automatic, soak 15m"}
nodes:
  n202: online, up for 14m
  n208: online, up for 20m
record:
  epoch: 3
  claim: held n214
  instances:
  - db-0 on n214
pods:
  db-0: on n214, held, epoch 3, ready
