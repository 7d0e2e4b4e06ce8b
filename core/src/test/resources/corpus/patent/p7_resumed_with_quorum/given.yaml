story: "Quorum is back after a suspension: the first owner in order is claimed anew."
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 2
record:
  epoch: 1
  claim: released n202 because QuorumLost
pods:
  db-0: gated, held
