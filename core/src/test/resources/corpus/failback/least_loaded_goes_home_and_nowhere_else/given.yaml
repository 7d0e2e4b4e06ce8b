story: "The least loaded owner has taken over. The second in order is no better than the third: only home would be."
group: {nodes: [n202, n208, n214], failover: LeastLoaded, failback: Automatic}
nodes:
  n202: silent 5m
  n208: online, up for 5h, load 900
  n214: online, load 100
record:
  epoch: 2
  claim: held n214 because NodeSilent
  instances:
  - db-0 on n214
pods:
  db-0: on n214, held, epoch 2, ready
