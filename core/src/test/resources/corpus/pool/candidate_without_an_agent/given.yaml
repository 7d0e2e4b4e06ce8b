story: "A node without an agent is no candidate for a group whose pod needs one."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: missing
  n4: online, record up
pool: {agentless: [n4]}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
agents: [awaited]
