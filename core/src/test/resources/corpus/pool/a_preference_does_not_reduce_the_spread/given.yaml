story: "The preferred candidate is in a zone that has an owner already, so the standby stays."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n2: unpreferred 100, n4: "online, record up"}
pool: {zones: {n1: a, n2: b, n3: c, n4: a}}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
