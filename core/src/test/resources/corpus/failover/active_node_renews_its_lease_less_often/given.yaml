story: "The kubelet of the active node renews its Lease each 25 s, and is between two renewals: it is not lost, and the group says that its loss would show later."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 24s, slow 30s, fenceable, allotted 1
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
