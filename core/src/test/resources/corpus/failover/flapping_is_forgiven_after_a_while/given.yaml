story: "n208 was lost three times, the last time six minutes ago: its five minutes have passed, and it is next again."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: online, boot 4, lost 40m and 20m and 6m ago
record:
  epoch: 5
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0/b: gated, held
