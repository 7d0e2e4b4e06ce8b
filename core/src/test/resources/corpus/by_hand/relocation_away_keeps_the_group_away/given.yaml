story: The group is not running; the request keeps it from starting on the only owner that could.
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned
  n214: silent 25s, record down
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
relocations:
- maintenance away from n202 for 30m
