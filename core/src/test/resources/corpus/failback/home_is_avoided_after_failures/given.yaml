story: "The group left home because of failures: it does not go back before the node is no longer avoided."
group: {nodes: [n202, n208, n214], failback: Automatic, failures: "3 in 10m, avoid 30m"}
nodes:
  n202: online, up for 1h
record:
  epoch: 2
  claim: held n208
  avoided:
  - n202 for 20m because 3 failures of main
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
