story: The group starts at home only; once it ran, a failure takes it to the next owner.
proves: [P7]
group: {nodes: [n202, n208, n214], startup: HomeNode}
nodes:
  n202: silent 25s, record down
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
