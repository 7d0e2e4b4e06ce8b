story: "All owners are unhealthy, and the home is no better."
group: {nodes: [n1, n2, n3], failback: Automatic}
nodes: {n1: unhealthy 1s, n2: unhealthy 1s, n3: unhealthy 1s}
record:
  epoch: 3
  claim: held n2
  instances: [db-0 on n2]
pods:
  db-0: on n2, held, epoch 3, ready
