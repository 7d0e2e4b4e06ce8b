story: "n208 and n214 were replaced in the list by nodes that are not there yet, and n202 is not Ready: a person has to put the list right before the group can move."
group: {nodes: [n202, n218, n220]}
nodes:
  n202: not-ready 5m, fenceable
  n218: missing
  n220: missing
record:
  epoch: 1
  owners: [n202, n208, n214]
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running
