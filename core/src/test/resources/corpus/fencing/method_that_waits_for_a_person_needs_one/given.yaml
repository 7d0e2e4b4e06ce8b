story: "All runs; if the node is lost, somebody has to get up."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable by a person
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
