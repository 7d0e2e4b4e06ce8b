story: "Home is ready, but somebody has just deleted the pod and its stop is under way: the move waits until that is over."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, up for 1h
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, running, deleted
