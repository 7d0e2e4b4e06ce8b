story: "208 fails. 220 runs on 202 and lists 208: the node is noted as down, the group goes on."
proves: [P4, P5, P7]
group: {name: "g220", nodes: [n202, n208, n214]}
nodes:
  n208: silent 25s, record up
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
