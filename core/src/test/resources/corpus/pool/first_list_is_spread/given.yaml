story: "The first list takes one node of each zone."
group: {nodes: [], pool: "3 owners"}
nodes:
  n1: online, record up
  n2: online, record up
  n3: online, record up
  n4: online, record up
  n5: online, record up
pool: {zones: {n1: a, n2: a, n3: a, n4: b, n5: c}}
record: absent
pods:
  db-0: gated
