story: "No other node can reach the volume either, so the standby stays."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: online, barrier volume data is not accessible from the node
  n4: online, barrier volume data is not accessible from the node
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
