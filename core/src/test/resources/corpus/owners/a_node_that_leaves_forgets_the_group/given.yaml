story: "n214 is taken off the list: its record forgets the group before the list is taken over, for later nobody looks at it."
proves: [A10, P4]
group: {nodes: [n202, n208]}
nodes:
  n214: online, allotted 1
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
  instances: [db-0 on n202]
pods: {db-0: "on n202, held, epoch 1, ready"}
