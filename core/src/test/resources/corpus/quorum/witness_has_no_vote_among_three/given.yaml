story: A witness is declared for three owners. It has no vote; an odd number needs none.
group: {nodes: [n202, n208, n214], witness: ControlPlane}
nodes:
  n208: silent 40s
  n214: silent 40s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
