story: 208 fails. 224 does not list it, so its state is what it was.
proves: [P4, P5]
group: {name: "g224", nodes: [n206, n212, n218]}
nodes:
  n208: silent 25s, record up
record:
  epoch: 1
  claim: held n206
  instances:
  - db-0 on n206
pods:
  db-0: on n206, held, epoch 1, ready
