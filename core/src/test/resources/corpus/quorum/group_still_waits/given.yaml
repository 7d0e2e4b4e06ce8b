story: Noted as down already; this group counts it until 60 s have passed.
proves: [P5]
group: {nodes: [n202, n208, n214], grace: 60s}
nodes:
  n208: silent 25s
  n214: silent 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
