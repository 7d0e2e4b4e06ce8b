story: "The condition flaps between two nodes, and the group does not follow it."
group: {nodes: [n1, n2, n3]}
nodes: {n1: unhealthy 1m, n3: cordoned}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
  history: [3 from n2 to n1 because NodeUnhealthy 5m ago]
pods:
  db-0: on n1, held, epoch 3, ready
