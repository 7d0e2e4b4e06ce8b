story: "The home node has been up for 10 of the 15 minutes that it has to be: the group stays, and tells until when."
group: {nodes: [n202, n208, n214], failback: "Automatic, soak 15m"}
nodes:
  n202: online, up for 10m
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
