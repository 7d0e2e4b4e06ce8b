story: The same two owners without a witness. The loss of one is the loss of the quorum, and the one that lives is stopped.
proves: [P7]
group: {nodes: [n202, n208]}
nodes:
  n208: silent 40s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
