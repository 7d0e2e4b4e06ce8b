story: The list is cut down to two owners, one of which is silent. That would cost the quorum, so it is not taken over and the group runs on.
proves: [A10]
group: {nodes: [n202, n214]}
nodes:
  n214: silent 40s
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
