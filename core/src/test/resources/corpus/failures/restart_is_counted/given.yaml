story: "A container has been restarted in place: it is counted, and one of three moves nothing."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, restarts 1
