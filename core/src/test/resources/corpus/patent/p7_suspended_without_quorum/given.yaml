story: "Two of three owners are lost: the claim is released first."
proves: [P7, P11]
group: {nodes: [n202, n208, n214]}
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
