story: "Recorded as stopped, for its Node was gone; now that very boot is heard of, and the pod runs."
proves: [A11, I1]
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted]}
nodes:
  n202: online, registered anew
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1, stopped by NodeDeleted
pods:
  db-0: on n202, held, epoch 1, deleted, running
  db-0/b: gated, held
