story: "A standby that cannot reach the volume is replaced by a node that can."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: online, barrier volume data is not accessible from the node
  n4: online, record up
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
