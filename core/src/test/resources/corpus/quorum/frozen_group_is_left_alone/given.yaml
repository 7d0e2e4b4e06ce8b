story: "Quorum is lost, and onLoss is Freeze: what runs is left alone."
proves: [P7]
group: {nodes: [n202, n208, n214], onLoss: Freeze}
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
