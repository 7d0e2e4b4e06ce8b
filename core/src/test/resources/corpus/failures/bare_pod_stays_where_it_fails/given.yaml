story: "Three failures in ten minutes of a pod without a controller: nothing would make it anew elsewhere, so it is not stopped for that."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
workload: Pod db-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, restarts 3
  failures:
  - "main on n202: 3 since 5m"
pods:
  db-0: on n202, held, epoch 1, running, restarts 3
