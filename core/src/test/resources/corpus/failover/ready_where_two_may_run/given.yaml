story: "Nothing can fence its node, and nothing has to: the group would move by itself."
group: {nodes: [n202, n208, n214], accepts: [Unfenced]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
