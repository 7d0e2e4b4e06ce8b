story: "A frozen group has no quorum: nothing is moved."
proves: [I2]
group: {nodes: [n202, n208, n214], onLoss: Freeze}
nodes:
  n208: silent 25s, record down
  n214: silent 25s, record down
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance away from n202 for 30m
