story: "n208 was fenced and declared out of service, and is back; volumes of its last boot are still attached. The group goes to n214."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: online, boot 2, declared out of service by us
record:
  epoch: 5
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0/b: gated, held
