story: "The same with a pod that was found and never stamped: no epoch tells of it, only the finalizer."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s
record: absent
pods:
  db-0: on n202, held, deleted, running
