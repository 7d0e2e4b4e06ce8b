story: "A stopped group is deleted: nothing runs, it is released."
group: {nodes: [n202, n208, n214], run: Stopped, deleting: true}
record:
  epoch: 1
  claim: released n202 because Stopped
pods:
  db-0: gated
