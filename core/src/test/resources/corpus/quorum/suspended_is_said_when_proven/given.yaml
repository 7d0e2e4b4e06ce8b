story: Without quorum, and everything is proven stopped.
proves: [I4]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 25s
  n214: silent 25s
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated
