story: The group starts on its home node only. It ran on the second owner after a failover, was stopped by hand, and is started again at home.
group: {nodes: [n202, n208, n214], startup: HomeNode}
nodes:
  n202: online, allotted 3
record:
  epoch: 2
  claim: released n208 because Stopped
pods:
  db-0: gated, held
