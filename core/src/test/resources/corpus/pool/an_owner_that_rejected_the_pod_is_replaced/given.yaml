story: "The scheduler has rejected n2, so another node of the pool takes its place."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n4: "online, record up"}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
  avoided: ["n2 for 4m because Unschedulable: Too many pods"]
pods:
  db-0: on n1, held, epoch 3, ready
