story: "The group is active elsewhere: its room on the former node is given back."
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
