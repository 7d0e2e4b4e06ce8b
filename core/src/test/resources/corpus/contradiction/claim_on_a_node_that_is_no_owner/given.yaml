story: "The record holds a claim for a node that no list names."
group: {nodes: [n202, n208, n214]}
nodes:
  n299: online
record:
  epoch: 3
  claim: held n299
  instances:
  - db-0 on n299
pods:
  db-0: on n299, held, epoch 3, ready
