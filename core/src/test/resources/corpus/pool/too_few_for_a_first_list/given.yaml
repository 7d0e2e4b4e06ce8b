story: "A new group waits for its third node without being stalled."
group: {nodes: [], pool: "3 owners, new"}
nodes:
  n1: online, record up
  n2: online, record up
  n3: online, cordoned
record: absent
pods:
  db-0: gated
