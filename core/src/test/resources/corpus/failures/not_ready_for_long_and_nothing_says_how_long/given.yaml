story: "The database has not been ready for an hour. The group does not say how long that may take, and so it stays, and says what would move it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, not-ready 1h
