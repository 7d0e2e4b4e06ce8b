story: "Node 208 is shared with group 220: room on it is written into its record, by compare-and-set, before the claim."
proves: [P9]
group: {name: "g226", nodes: [n208, n210, n212]}
record:
  epoch: 0
pods:
  db-0: gated, held
