story: "n208 is next, but it was lost three times within the hour, the last time a minute ago: n214 takes over, and n208 votes."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: online, boot 4, lost 40m and 20m and 1m ago
record:
  epoch: 5
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0/b: gated, held
