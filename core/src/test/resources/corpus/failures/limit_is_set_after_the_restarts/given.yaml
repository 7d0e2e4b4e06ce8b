story: "A limit is set for a database that has been restarted nine times in a year: nobody knows when, and it does not leave for that."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, restarts 9
