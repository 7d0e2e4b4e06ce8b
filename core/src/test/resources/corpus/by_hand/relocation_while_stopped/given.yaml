story: "The group is stopped: the request starts nothing."
group: {nodes: [n202, n208, n214], run: Stopped}
record:
  epoch: 1
  claim: released n202 because Stopped
pods:
  db-0: gated
relocations:
- maintenance to n208 for 30m
