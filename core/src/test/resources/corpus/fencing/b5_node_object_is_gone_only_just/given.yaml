story: "Somebody has only just deleted the Node object: it may be registered anew, and its machine is not switched off for that."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing, fenceable, record down, up for 5s
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
