story: "The list shrinks only in a way that keeps the quorum."
group: {nodes: [n1, n2, n3, n4, n5], pool: "3 owners"}
nodes:
  n2: online, cordoned
  n3: silent 80s
  n4: silent 80s
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
