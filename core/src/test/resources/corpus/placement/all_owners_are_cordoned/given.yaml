story: "All owners are cordoned, and the active one was drained. The group is stalled."
group: {nodes: [n1, n2, n3]}
nodes:
  n1: online, cordoned
  n2: online, cordoned
  n3: online, cordoned
record:
  epoch: 3
  claim: held n1
pods:
  db-0: gated
