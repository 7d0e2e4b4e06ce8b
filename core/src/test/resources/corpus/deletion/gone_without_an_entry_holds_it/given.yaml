story: "An instance's object is gone without proof: delete and create again would run two."
proves: [A5, A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202, stopping in boot 1
