story: "The home node is back, and about to be rebooted once more by somebody else: the group does not go home."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, up for 1h, remediated
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
