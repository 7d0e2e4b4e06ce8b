story: "The stop was to be over a minute ago, and the node has been silent for half of one: nobody knows, and the group waits for its grace period."
proves: [B6]
group: {nodes: [n202, n208, n214], grace: 60s}
nodes:
  n202: silent 30s, fenceable
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 2m ago, running
