story: "Frozen, and its pod was deleted: the successor waits for quorum."
proves: [P7]
group: {nodes: [n202, n208, n214], onLoss: Freeze}
nodes:
  n208: silent 25s
  n214: silent 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
