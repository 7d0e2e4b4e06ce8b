story: Gone without an entry, and its node is switched off and declared off.
proves: [A5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s, out-of-service
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0/b: gated
