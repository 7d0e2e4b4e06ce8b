story: "The active node is cordoned and no longer matches, but it is never replaced."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n1: online, cordoned
  n4: online, record up
pool: {unmatched: [n1]}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
