story: "n202 was silent, and back before anything switched it off. Since then its stop hangs: that needs a fence of its own."
proves: [B6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable, fenced boot 1, fence failed for its silence of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
