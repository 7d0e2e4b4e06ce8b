story: "Still silent, still the same boot: now the declaration is evidence."
proves: [A1, A9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 45s, out-of-service
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
