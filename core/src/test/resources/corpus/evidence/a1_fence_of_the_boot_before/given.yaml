story: "Boot 1 was fenced, the pod was deleted in boot 2: the fence is of another boot."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, boot 2, fence succeeded of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 2
pods:
  db-0: on n202, held, epoch 1, deleted, running
