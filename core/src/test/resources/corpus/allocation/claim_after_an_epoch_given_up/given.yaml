story: "Room is allotted for epoch 6, epoch 5 was given up: the claim is made under epoch 6, and the record is not mistaken for an old one."
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 6
record:
  epoch: 5
  claim: released n202 because Stopped under 4
  instances:
  - db-0 on n202, epoch 4, stopped by StopProof
pods:
  db-0/b: gated, held
