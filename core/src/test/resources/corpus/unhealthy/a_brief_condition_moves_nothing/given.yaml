story: "The condition has not lasted for its duration yet."
group: {nodes: [n1, n2, n3]}
nodes: {n1: unhealthy 10s}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
