story: The first owner is drained just after the operator has started. The group keeps to its list, whichever kubelet renews its Lease first.
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
  n208: unproven 3s
record:
  epoch: 1
  claim: released n202 because Cordoned
pods:
  db-0/2: gated, held
