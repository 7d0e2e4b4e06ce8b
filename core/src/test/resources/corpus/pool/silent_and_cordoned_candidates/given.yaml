story: "Neither a silent nor a cordoned node is a candidate."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: missing
  n4: unproven 3s
  n5: online, cordoned
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
