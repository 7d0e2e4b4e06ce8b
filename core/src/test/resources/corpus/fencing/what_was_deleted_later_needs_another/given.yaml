story: "The fence covers one pod; another one was deleted after it began: it needs a fence of its own."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fenceable, fenced boot 1, fence succeeded of boot 1 covers db-a
record:
  epoch: 2
  claim: released n202 because NodeSilent
  instances:
  - db-a on n202, epoch 1, stopped by NodeFenced
  - db-b on n202, epoch 2, stopping in boot 1
pods:
  db-b: on n202, held, epoch 2, deleted, running
workload: Deployment db
