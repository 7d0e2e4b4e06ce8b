story: Deleted between claim and opening.
proves: [A4]
group: {nodes: [n202, n208, n214], deleting: true}
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
