story: "The home node has a PreferNoSchedule taint."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, soft-taint reboot:PreferNoSchedule
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 1, ready
