story: "The pod is admitted and not let through yet: it is taken back."
proves: [A4]
group: {nodes: [n202, n208, n214], run: Stopped}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated, held
