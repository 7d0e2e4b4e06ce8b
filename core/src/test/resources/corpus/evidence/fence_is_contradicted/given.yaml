story: "The fenced boot was heard of again and is silent now: the fence is not believed."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fenceable, fenced boot 1, fence contradicted of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
