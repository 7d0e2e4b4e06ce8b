story: "A found pod, held, deleted, not in the record yet: recorded before anything is released."
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s
pods:
  db-0: on n202, held, deleted, running
