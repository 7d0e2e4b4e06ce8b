story: "The stay is over while the group is under way: it starts where the order says."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 2
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
relocations:
- maintenance to n208 for -1s
