story: "One new node does not restore the quorum, so the list stays."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n1: missing, up for 6m
  n2: missing, up for 6m
  n3: missing, up for 6m
  n4: online, record up
record:
  epoch: 3
  claim: released n1 because QuorumLost
pods:
  db-0: gated
