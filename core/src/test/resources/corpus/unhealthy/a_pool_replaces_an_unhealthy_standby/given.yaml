story: "Of two candidates, only the healthy one is worth taking."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n2: unhealthy 1m, n4: "record up, unhealthy 1s", n5: record up}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
