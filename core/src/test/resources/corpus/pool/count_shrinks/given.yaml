story: "A lower count removes the least useful standby first."
group: {nodes: [n1, n2, n3, n4], pool: "3 owners"}
nodes:
  n2: online, cordoned
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
