story: The group waits for all its owners when it starts. This is no start but a failover, and nobody is waited for.
group: {nodes: [n202, n208, n214], startup: AllOwners 2m}
nodes:
  n202: silent 40s, out-of-service
  n208: online, allotted 2
record:
  epoch: 1
  claim: released n202 because NodeSilent
  since: 20s
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0/2: gated, held
