story: Two groups of a higher priority must move to n208 as well; what they leave there is too little.
proves: [P9]
group: {nodes: [n202, n208, n214], priority: 10}
nodes:
  n202: silent 25s, record down
  n208: online, free memory 16
  n214: online, free memory 8
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by NodeFenced
pods:
  db-0/b: gated, held, asks memory 6
rivals:
- shop/ledger to n208 asks memory 8
- shop/audit to n208 asks memory 4
