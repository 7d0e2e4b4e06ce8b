story: "A paused group keeps its owners."
group: {nodes: [n1, n2, n3], pool: "3 owners", run: Paused}
nodes:
  n2: missing
  n4: online, record up
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
