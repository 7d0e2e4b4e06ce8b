story: "The pod is deleted, its node silent and declared off: the deletion is noted together with the boot it was found in."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, out-of-service
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, running
