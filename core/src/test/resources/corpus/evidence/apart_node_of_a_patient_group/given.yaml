story: "The group is to wait for five minutes before it leaves a node, as for a reboot: it does so whoever says that the node is lost."
group: {nodes: [n202, n208, n214], grace: 5m}
nodes:
  n202: silent 9s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, apart n202, free]
