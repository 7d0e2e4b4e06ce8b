story: "Two owners are silent. The third does not recruit a majority of its own."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: silent 20m, up for 19m
  n3: silent 20m, up for 19m
  n4: online, record up
  n5: online, record up
record:
  epoch: 3
  claim: released n1 because QuorumLost
pods:
  db-0: gated
