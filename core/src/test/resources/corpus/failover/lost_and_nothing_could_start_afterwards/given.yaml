story: "The active node is silent and could be fenced, but the workload is in a shape of which nothing is started: what may still run there is left alone."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
workload: "invalid: StatefulSet db has 2 replicas; set 1"
