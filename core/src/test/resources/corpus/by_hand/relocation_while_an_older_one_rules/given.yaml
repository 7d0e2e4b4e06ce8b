story: "Two requests contradict each other: the older one rules."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance to n208 for 30m
- second to n214 for 30m
