story: "The former instance on n202 is not proven stopped: its room there is not given away."
proves: [P9, I1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 25s, record down, allotted 1
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, deleted
