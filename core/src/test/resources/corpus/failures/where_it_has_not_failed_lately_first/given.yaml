story: "n202 is avoided no more, and the group failed there half an hour ago: n208 comes first."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 2
  claim: released n214 because OwnerRemoved
  history:
  - 2 from n202 to n214 because StartTimeout 30m ago
pods:
  db-0: gated, held
