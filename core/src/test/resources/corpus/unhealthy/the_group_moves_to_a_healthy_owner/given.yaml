story: "The active node has had a listed condition for a minute, and n2 has it too."
group: {nodes: [n1, n2, n3]}
nodes: {n1: unhealthy 1m, n2: unhealthy 1s}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
