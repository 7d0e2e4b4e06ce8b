story: "run is Always again: the group starts as at first, on the first owner."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 3
record:
  epoch: 2
  claim: released n208 because Stopped
  instances:
  - db-0 on n208, stopped by StopProof
pods:
  db-0/b: gated, held
