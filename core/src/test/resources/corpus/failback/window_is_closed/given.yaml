story: "The home node has been up long enough, and the calendar window opens in two hours: the group waits for it."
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
window: closed for 2h
