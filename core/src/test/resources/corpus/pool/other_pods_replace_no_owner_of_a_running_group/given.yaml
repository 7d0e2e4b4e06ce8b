story: "Other pods come and go, so they only rank the owners."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n2: crowded 100, n4: "online, record up"}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
