story: "The record of n202 was lost and made anew while the group runs there: its room, and whom it keeps away, is written again."
proves: [P9]
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, not allotted
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
