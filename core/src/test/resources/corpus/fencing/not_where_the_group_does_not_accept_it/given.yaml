story: "The node can be fenced, and the group does not accept that as evidence: nobody asks."
group: {nodes: [n202, n208, n214], accepts: [OutOfService]}
nodes:
  n202: silent 30s, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
