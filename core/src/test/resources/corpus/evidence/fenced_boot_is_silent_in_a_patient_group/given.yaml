story: "A stop was overdue on a node that answered, and it was switched off. The group believes in no loss for ten minutes; that the node is off is proven all the same."
group: {nodes: [n202, n208, n214], grace: 10m}
nodes:
  n202: silent 40s, not-ready 10s, fenceable, fenced boot 1, fence succeeded of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
