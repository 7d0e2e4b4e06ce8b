story: "The former instance is in doubt and its node could be fenced: a paused group asks for no fence."
proves: [I1]
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n202: silent 25s, record down, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, ready, deleted
