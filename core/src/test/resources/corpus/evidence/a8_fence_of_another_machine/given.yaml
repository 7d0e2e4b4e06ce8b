story: "The fence is of the machine that has the name now: the old one, cut off, may run the pod."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, another machine, fence succeeded of boot 1 on another machine covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
