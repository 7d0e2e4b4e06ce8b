story: "The active node fell silent together with most nodes of the cluster, and could be fenced: not before that is believed."
proves: [B8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: together 40s, fenceable, allotted 1
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
