story: "Three failures in ten minutes, and no other owner can take over: a database that fails now and then is better than none."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
nodes:
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, restarts 3
  failures:
  - "main on n202: 3 since 4m"
pods:
  db-0: on n202, held, epoch 1, running, restarts 3
