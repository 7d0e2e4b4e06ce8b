story: "Two failures are an hour old: the third one is the first of a new window."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, restarts 2
  failures:
  - "main on n202: 60m 59m"
pods:
  db-0: on n202, held, epoch 1, running, restarts 3
