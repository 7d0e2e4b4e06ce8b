story: "The deleted node of an instance in doubt stays an owner."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n1: missing
  n2: missing
  n3: missing
  n4: online, record up
  n5: online, record up
  n6: online, record up
record:
  epoch: 3
  claim: released n1 because QuorumLost
  instances: ["db-0 on n1, stopping in boot 1"]
pods:
  db-0: on n1, held, epoch 3, deleted, running
