story: "Nothing is replaced while it is unknown whether the group has quorum."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: online, cordoned
  n1: unproven 3s
  n3: unproven 3s
  n4: online, record up
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
