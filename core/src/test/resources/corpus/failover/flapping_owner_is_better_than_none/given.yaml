story: "n208 was lost three times within the hour, and n214 is cordoned. n208 takes over: to be avoided is not to be lost."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: online, boot 4, lost 40m and 20m and 1m ago
  n214: online, cordoned
record:
  epoch: 5
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0/b: gated, held
