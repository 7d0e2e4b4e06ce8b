story: "The room on n202 is of the former epoch: it is allotted anew before the claim."
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
