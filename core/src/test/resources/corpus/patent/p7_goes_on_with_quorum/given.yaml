story: An owner that runs nothing of the group is lost; two of three are left, and the group goes on.
proves: [P7, P5, P11]
group: {nodes: [n202, n208, n214]}
nodes:
  n214: silent 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
