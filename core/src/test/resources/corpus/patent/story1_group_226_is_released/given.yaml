story: "An administrator switched 208 off and declared it: 226 gives up its claim."
proves: [P5, P7]
group: {name: "g226", nodes: [n208, n210, n212]}
nodes:
  n208: silent 25s, out-of-service
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 1, ready
