story: "A user has asked for this node."
group: {nodes: [n1, n2, n3]}
nodes: {n1: unhealthy 1m}
relocations: ["stay to n1 for 30m, moved"]
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
