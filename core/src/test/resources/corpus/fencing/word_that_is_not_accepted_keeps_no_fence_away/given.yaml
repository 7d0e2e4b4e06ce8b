story: "Somebody has said that n202 is off, and the group takes nobody's word for it: the node is fenced."
group: {nodes: [n202, n208, n214], accepts: [NodeFenced]}
nodes:
  n202: silent 60s, fenceable, fence attested of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
