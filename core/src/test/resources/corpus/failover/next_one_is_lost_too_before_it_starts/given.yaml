story: "The group was claimed for the next owner, and that one is lost before the gate opens: the pod never ran, and the third is next."
proves: [P6, B2]
group: {nodes: [n202, n208, n214], quorum: AtLeastOne}
nodes:
  n202: silent 90s, out-of-service
  n208: silent 25s
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n202, epoch 1, stopped by OutOfService
  - db-0/b on n208, unready
pods:
  db-0/b: gated, held
