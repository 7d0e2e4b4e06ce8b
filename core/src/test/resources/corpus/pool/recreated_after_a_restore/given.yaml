story: "An agent knows a later epoch, so the group may be running elsewhere."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: missing, up for 6m
  n3: missing, up for 6m
  n4: online, record up
  n5: online, record up
pool: {latestEpoch: 7}
record:
  epoch: 3
  claim: released n1 because QuorumLost
pods:
  db-0: gated
