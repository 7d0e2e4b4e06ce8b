story: "Its node says that it halts the pod once it has lost the others: that is written down, and would be proof."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0]
