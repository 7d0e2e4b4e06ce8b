story: "The group takes a deleted Node object for proof; this one is silent, and has been for longer than a stop takes; but it is still there."
proves: [A11]
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted]}
nodes:
  n202: silent 3m
record:
  epoch: 1
  claim: released n202 because Cordoned
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
