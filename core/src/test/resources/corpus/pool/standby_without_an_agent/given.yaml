story: "A standby without an agent is replaced, by a node that has one."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n4: online, record up
pool: {agentless: [n2]}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
agents: [awaited, absent n2]
