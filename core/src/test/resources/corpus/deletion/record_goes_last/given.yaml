story: "Pods and node records are done with: the group's record goes."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: online, no record
  n208: online, no record
  n214: online, no record
record:
  epoch: 1
  claim: released n202 because GroupDeleted
