story: "The selector has a typo. The running pod is left alone, and the group is stalled."
group: {nodes: [], pool: "3 owners"}
nodes:
  n1: online, record up
pool: {unmatched: [n1]}
record: absent
pods:
  db-0: on n1, ready
