story: "The home node has been up long enough, and the calendar window is open: the group goes home."
proves: [P7]
group: {nodes: [n202, n208, n214], failback: "Automatic, soak 15m, window"}
nodes:
  n202: online, up for 1h
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
window: open for 2h
