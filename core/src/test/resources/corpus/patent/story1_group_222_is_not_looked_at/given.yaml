story: 208 fails. 222 does not list it, so its state is what it was.
proves: [P4, P5]
group: {name: "g222", nodes: [n204, n210, n216]}
nodes:
  n208: silent 25s, record up
record:
  epoch: 1
  claim: held n204
  instances:
  - db-0 on n204
pods:
  db-0: on n204, held, epoch 1, ready
