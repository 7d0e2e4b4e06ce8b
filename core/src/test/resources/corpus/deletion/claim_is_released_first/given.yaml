story: "The group is deleted: the claim is released, and what runs is no business of the group any more."
proves: [A7, B4]
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
