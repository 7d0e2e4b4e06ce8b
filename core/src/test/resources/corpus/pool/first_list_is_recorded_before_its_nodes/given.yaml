story: "The first list may still change until it is recorded, so no node's record names the group before that."
group: {nodes: [], pool: "3 owners"}
nodes:
  n1: online, no record
  n2: online, no record
  n3: online, no record
record: absent
pods:
  db-0: gated
