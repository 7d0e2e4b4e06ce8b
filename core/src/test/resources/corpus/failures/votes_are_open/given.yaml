story: "Too many failures while it is not known whether there is quorum: who leaves now may find nowhere to start."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
nodes:
  n208: not-ready 5s
  n214: not-ready 5s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, restarts 2
  failures:
  - "main on n202: 2 since 4m"
pods:
  db-0: on n202, held, epoch 1, running, restarts 3
