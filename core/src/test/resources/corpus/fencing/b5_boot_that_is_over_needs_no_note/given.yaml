story: "The Node object is gone, and its last machine was another one than that of the instance: a boot that is over is fenced without a note."
proves: [B5, A11]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing, boot 2, fenceable, record down
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
