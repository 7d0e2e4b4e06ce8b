story: "The end was recorded by the fence, the boot is heard again, and the container runs: the entry is taken back."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable, fence contradicted of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1, stopped by NodeFenced
pods:
  db-0: on n202, held, epoch 1, deleted, running
