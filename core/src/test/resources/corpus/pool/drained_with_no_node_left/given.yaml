story: "All nodes of the pool are cordoned, and the active one was drained."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n1: online, cordoned
  n2: online, cordoned
  n3: online, cordoned
record:
  epoch: 3
  claim: held n1
pods:
  db-0: gated
