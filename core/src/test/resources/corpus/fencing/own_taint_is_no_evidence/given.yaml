story: "Quorate's own taint is on n202 for another group's fence: it proves nothing of an instance that this fence does not cover."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, declared out of service by us
record:
  epoch: 5
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 5, ready, deleted
