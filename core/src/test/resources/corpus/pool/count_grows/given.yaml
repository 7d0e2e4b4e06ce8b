story: "A higher count adds one owner at a time."
group: {nodes: [n1, n2, n3], pool: "5 owners"}
nodes:
  n4: online, record up
  n5: online, record up
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
