story: "Epoch 5 has been given up: room is allotted for epoch 6."
proves: [P9, C2]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 5
record:
  epoch: 5
  claim: released n202 because Stopped under 4
  instances:
  - db-0 on n202, epoch 4, stopped by StopProof
pods:
  db-0/b: gated, held
