story: "208 is noted as down: 220 has nothing more to do."
proves: [P5]
group: {name: "g220", nodes: [n202, n208, n214]}
nodes:
  n208: silent 40s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
