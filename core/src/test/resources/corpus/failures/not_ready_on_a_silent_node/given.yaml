story: "The group waits a minute before it believes in a loss, and its node has been silent for half of it: the control plane calls the pods there not ready, and nobody knows whether they are."
group: {nodes: [n202, n208, n214], notReadyFor: 10s, grace: 1m}
nodes:
  n202: silent 25s, allotted 1
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, not-ready 30s
