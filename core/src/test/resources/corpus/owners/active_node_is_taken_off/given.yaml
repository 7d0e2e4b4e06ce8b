story: The node on which the group runs is taken off the list. First the list is taken over; what runs is touched only then.
proves: [A10]
group: {nodes: [n208, n210, n214]}
record:
  owners: [n202, n208, n210]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
