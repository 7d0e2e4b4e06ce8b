story: "The group is being deleted and has let its pod go on; then two of three owners are lost. What runs is not its any more: it must not say that it is suspended, which would mean stopped."
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n208: silent 40s
  n214: silent 40s
record:
  epoch: 1
  claim: released n202 because GroupDeleted
