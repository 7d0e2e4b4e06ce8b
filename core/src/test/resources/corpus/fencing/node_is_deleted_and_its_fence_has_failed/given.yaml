story: "The Node of n202 is deleted, and the fence that had begun has failed: who is asked to help learns of that."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing, fence failed of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, epoch 1, held, deleted, running
