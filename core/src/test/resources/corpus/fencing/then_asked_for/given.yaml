story: "Noted: now the fence is asked for."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s, fenceable, fenced boot 1
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
