story: "The pod is admitted and its gate still shut: the group moves without having started."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by StopProof
  - db-0/b on n202, unready
pods:
  db-0/b: gated, held
relocations:
- maintenance to n208 for 30m
