story: "The deletion was noted in boot 1, the node is in boot 2 by now: noted anew, not settled."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 45s, out-of-service, boot 2
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
