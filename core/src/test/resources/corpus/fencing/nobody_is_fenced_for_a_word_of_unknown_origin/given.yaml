story: "On this cluster kubelets have a name that Quorate was not told of. The pod has ended, the node answers: a setting is wrong, and no machine is switched off for that."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 5m ago, failed by others
  db-0/b: gated
