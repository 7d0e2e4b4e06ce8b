story: "The database has not been ready for an hour, and no other owner can take over: it may come back where it is."
group: {nodes: [n202, n208, n214], notReadyFor: 5m}
nodes:
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, not-ready 1h
