story: "The pod was deleted before the replacement, and still has time to stop."
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted, Attested]}
nodes:
  n202: online, another machine, registered anew, boot 2
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
