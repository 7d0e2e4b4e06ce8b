story: "No owner has had room for 90 seconds, and nothing makes room for a gated pod."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "online, free pods 0", n2: "online, free pods 0", n3: "online, free pods 0"}
record: {since: 90s}
pods:
  db-0: gated
