story: "No owner is better than the active one."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "unhealthy 1m, fenceable", n2: unhealthy 1m, n3: unhealthy 1m}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
