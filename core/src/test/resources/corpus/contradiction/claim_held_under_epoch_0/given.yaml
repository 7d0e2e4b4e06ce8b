story: "A claim is held, and no epoch has begun."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  claim: held n202
pods:
  db-0: gated, held
