story: "The application has failed on n2, which says nothing about other nodes of the pool."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n4: "online, record up"}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
  avoided: ["n2 for 4m because 3 failures of main"]
pods:
  db-0: on n1, held, epoch 3, ready
