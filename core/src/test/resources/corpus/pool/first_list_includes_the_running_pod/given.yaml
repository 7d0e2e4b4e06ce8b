story: "The node of a pod that is to be adopted comes first, even if it is cordoned."
group: {nodes: [], pool: "3 owners"}
nodes:
  n1: online, record up
  n2: online, record up
  n3: online, record up
  n4: online, cordoned
record: absent
pods:
  db-0: on n4, ready
