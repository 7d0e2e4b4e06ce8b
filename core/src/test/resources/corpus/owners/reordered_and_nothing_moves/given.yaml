story: The owner list is put into another order while the group runs. It is taken over, and the group stays where it is.
proves: [A10]
group: {nodes: [n208, n202, n214]}
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
