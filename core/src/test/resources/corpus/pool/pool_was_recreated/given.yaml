story: "All Nodes were deleted and nothing can be running, so the owners are replaced together."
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
pods:
  db-0: gated
