story: The operator has just come up in the middle of a failover. Nobody waits for an owner that may or may not be there.
group: {nodes: [n208, n202, n214, n220, n226]}
nodes:
  n202: silent 40s, out-of-service
  n208: unproven 3s
  n214: online, allotted 2
record:
  epoch: 1
  claim: released n202 because NodeSilent
  since: 20s
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0/2: gated, held
