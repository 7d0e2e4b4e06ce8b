story: "Quorum is lost: the group is stopped, and the request moves nothing."
proves: [I4]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 25s, record down
  n214: silent 25s, record down
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated
relocations:
- maintenance to n202 for 30m
