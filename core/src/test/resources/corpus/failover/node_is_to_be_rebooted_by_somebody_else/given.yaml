story: "NodeHealthCheck has the active node rebooted, though it answers: the group leaves it before, in good order."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, remediated
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
