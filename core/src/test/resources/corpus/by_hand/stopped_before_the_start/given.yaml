story: The group is to be stopped and nothing runs.
group: {nodes: [n202, n208, n214], run: Stopped}
pods:
  db-0: gated, held
