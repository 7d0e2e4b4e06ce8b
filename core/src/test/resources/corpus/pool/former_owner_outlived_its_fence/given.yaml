story: "Nobody updates the record of a former owner. A fence that it still names, and that is gone, does not keep the node from becoming an owner."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: missing
  n4: online, fenced boot 1
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
