story: "All runs; the PodTemplate of the one fencing method is gone: the group says so before the night in which it is needed."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, broken method
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
