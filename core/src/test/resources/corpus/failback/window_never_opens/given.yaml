story: "The calendar window has opened for the last time: the group stays, and says so."
group: {nodes: [n202, n208, n214], failback: "Automatic, window"}
nodes:
  n202: online, up for 1h
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
window: closed
