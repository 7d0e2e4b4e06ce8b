story: "A node that runs as many pods as it may cannot take over, although the pod requests nothing."
group: {nodes: [n1, n2, n3]}
nodes:
  n2: online, free pods 0
  n3: online, free pods 1
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
