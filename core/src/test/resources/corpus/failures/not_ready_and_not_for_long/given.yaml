story: "The database was ready, and has not been for a minute: it is given the rest of its five."
group: {nodes: [n202, n208, n214], notReadyFor: 5m}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, not-ready 1m
