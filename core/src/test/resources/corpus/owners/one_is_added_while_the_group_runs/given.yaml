story: "A fourth and a fifth owner are added: the record takes the list over, and nothing moves."
proves: [A10]
group: {nodes: [n202, n208, n214, n220, n226]}
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
