story: "The claim is made, and the status still shows the epoch before: should the record be lost now, nothing else would remember."
proves: [A7, I3]
group: {nodes: [n202, n208, n214], shownEpoch: 3}
record:
  epoch: 4
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated, held
