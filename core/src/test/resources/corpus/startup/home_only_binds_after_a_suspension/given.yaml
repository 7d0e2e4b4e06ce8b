story: The group starts on its home node only. It was suspended, has its quorum back, and still waits for that node.
group: {nodes: [n202, n208, n214], startup: HomeNode}
nodes:
  n202: silent 40s
record:
  epoch: 1
  claim: released n202 because QuorumLost
pods:
  db-0: gated, held
