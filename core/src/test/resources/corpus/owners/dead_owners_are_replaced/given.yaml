story: Two of three owners are gone for good, and the group is suspended. Two new ones are listed in their place; there is no quorum to lose, and the list is taken over.
proves: [A10, P7]
group: {nodes: [n202, n220, n226]}
nodes:
  n208: missing
  n214: missing
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: released n202 because QuorumLost
pods:
  db-0: gated, held
