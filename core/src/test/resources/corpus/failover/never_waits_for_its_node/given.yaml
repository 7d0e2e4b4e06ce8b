story: "Failover is Never and the active node is proven off: the group keeps its claim and waits for that node."
group: {nodes: [n202, n208, n214], failover: Never}
nodes:
  n202: silent 60s, out-of-service
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0/b: gated, held
