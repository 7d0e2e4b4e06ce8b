story: "Both possible owners are equally loaded: the order decides."
group: {nodes: [n202, n208, n214], failover: LeastLoaded}
nodes:
  n202: silent 25s, record down
  n208: online, load 300
  n214: online, load 300
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated, held
