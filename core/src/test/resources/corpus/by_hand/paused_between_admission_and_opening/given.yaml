story: "The pod is admitted, its gate still shut: it stays shut."
group: {nodes: [n202, n208, n214], run: Paused}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated, held
