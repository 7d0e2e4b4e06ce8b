story: "The condition follows the group through its pool, so the next move waits for an hour."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n1: unhealthy 1m}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
  history: [3 from n5 to n1 because NodeUnhealthy 5m ago, 2 from n6 to n5 because NodeUnhealthy 10m ago]
pods:
  db-0: on n1, held, epoch 3, ready
