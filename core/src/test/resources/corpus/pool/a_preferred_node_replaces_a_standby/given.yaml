story: "A standby that the pod does not prefer gives way to a node that it does."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n2: unpreferred 100, n4: "online, record up"}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
