story: "Nodes that can reach the volume outrank the spread."
group: {nodes: [], pool: "3 owners"}
nodes:
  n1: online, record up
  n2: online, record up
  n3: online, record up
  n4: online, barrier volume data is not accessible from the node
  n5: online, barrier volume data is not accessible from the node
pool: {zones: {n1: a, n2: a, n3: a, n4: b, n5: c}}
record: absent
pods:
  db-0: gated
