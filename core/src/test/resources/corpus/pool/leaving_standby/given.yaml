story: "An autoscaler is about to remove a standby, and one of two candidates."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n4: online, record up
  n5: online, record up
pool: {leaving: [n3, n4]}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
