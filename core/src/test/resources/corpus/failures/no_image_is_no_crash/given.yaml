story: "The database was restarted once, weeks ago; now its image cannot be pulled. No limit of failures would help."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, restarts 1, trouble ImagePullBackOff
