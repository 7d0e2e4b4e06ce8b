story: "n208 was lost five times, the last time fifteen minutes ago: it is avoided for twenty."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: online, boot 6, lost 70m and 60m and 50m and 40m and 15m ago
record:
  epoch: 5
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0/b: gated, held
