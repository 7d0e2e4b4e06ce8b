story: "The group's pod waits for an agent wherever it starts, and nothing is heard of that on the first node."
group: {nodes: [n202, n208, n214]}
record: {epoch: 0}
pods:
  db-0: gated, held
agents: [absent n202, awaited]
