story: "The pod was held for a claim that a slower operator may yet write: its end is recorded first, so that this claim fails."
proves: [A4]
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 0
pods:
  db-0: gated, held
