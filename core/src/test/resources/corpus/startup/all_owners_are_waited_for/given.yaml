story: The group waits for all its owners before it starts for the first time. One is not there, and its time is not over.
group: {nodes: [n202, n208, n214], startup: AllOwners 2m}
nodes:
  n202: silent 40s
pods:
  db-0: gated, held
