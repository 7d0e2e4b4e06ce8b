story: "Nothing is left to settle: the node records forget the group."
proves: [P2]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: online, allotted 1
record:
  epoch: 1
  claim: released n202 because GroupDeleted
pods:
  db-0: on n202, epoch 1, ready
