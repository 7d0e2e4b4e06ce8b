story: "The agents may know a later epoch, and have not connected yet."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n2: missing
  n3: missing
  n4: online, record up
  n5: online, record up
pool: {latestEpoch: unknown}
record:
  epoch: 3
  claim: released n1 because QuorumLost
pods:
  db-0: gated
