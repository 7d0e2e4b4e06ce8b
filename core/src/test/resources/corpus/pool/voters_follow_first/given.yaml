story: "The second standby waits until the instance runs under the voters of the first change."
group: {nodes: [n1, n3, n4], pool: "3 owners"}
nodes:
  n3: online, cordoned
  n5: online, record up
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
  votes: {pods: [db-0], previous: [n1, n2, n3]}
pods:
  db-0: on n1, held, epoch 3, ready
