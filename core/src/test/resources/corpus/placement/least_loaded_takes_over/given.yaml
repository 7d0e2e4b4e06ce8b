story: "n208 is fuller than n214: under LeastLoaded the group fails over to n214."
proves: [P7]
group: {nodes: [n202, n208, n214], failover: LeastLoaded}
nodes:
  n202: silent 25s, record down
  n208: online, load 700
  n214: online, load 300
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
