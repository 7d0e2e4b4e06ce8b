story: "n202 was recorded as down, and the new operator has not waited long enough to know."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 0s, record down
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
