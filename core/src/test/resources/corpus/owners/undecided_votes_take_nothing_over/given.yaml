story: The operator has just started, has heard of no node yet, and finds a list of nodes that do not exist. It waits until it knows whether that would cost the quorum.
proves: [A10]
group: {nodes: [n202, n302, n308]}
nodes:
  n202: unproven 3s
  n208: unproven 3s
  n214: unproven 3s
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
