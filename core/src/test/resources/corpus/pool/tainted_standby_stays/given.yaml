story: "A taint usually passes, and another owner can take over."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: online, barrier taint gpu:NoSchedule is not tolerated
  n4: online, record up
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
