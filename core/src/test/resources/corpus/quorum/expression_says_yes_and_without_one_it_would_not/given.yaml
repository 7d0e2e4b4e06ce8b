story: "The expression is content with the owners that are online, and would not be without n202."
proves: [P6]
group: {nodes: [n202, n208, n214], quorum: SufficientResources}
sufficient:
  n202 and n208 and n214: "yes: 160Gi of memory online"
  n202 and n208: "yes: 128Gi of memory online"
  n202 and n214: "yes: 96Gi of memory online"
  n208 and n214: "no: 64Gi of memory online, 96Gi needed"
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 1, ready
