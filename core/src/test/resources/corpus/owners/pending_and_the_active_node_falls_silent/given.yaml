story: A list of nodes that do not exist is not taken over, and then the active node falls silent. Nobody can follow before the list is put right, so the node is not left; should it return, the group goes on.
proves: [A10]
group: {nodes: [n202, n302, n308]}
nodes:
  n202: silent 40s, out-of-service
  n302: missing
  n308: missing
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
