story: "The pod needs a host port."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
next: {unverified: ["Quorate does not evaluate the host ports of db-0."]}
