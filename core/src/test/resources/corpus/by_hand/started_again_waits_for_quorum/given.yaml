story: run is Always again, and two owners are away.
proves: [P8]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 25s, record down
  n214: silent 25s, record down
record:
  epoch: 2
  claim: released n208 because Stopped
  instances:
  - db-0 on n208, stopped by StopProof
pods:
  db-0/b: gated, held
