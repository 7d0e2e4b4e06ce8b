story: "The whole cluster was restarted, and of nine nodes only 202 and 208 came up: 220 has two of its three owners, and goes on."
proves: [P12, P6]
group: {name: "g220", nodes: [n202, n208, n214]}
nodes:
  n202: online, boot 2
  n208: online, boot 2
  n214: silent 5m
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
