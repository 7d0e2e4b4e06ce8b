story: "The old instance has stopped: the group starts on the node asked for, past an earlier owner."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, allotted 2
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
relocations:
- maintenance to n208 for 30m
