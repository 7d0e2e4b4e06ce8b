story: "A pod without a gate came in place of the instance that was let through: the claim is left, so that it can be claimed where it runs."
proves: [A6, I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, allotted 1
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208, found
pods:
  db-0: on n208, held, ready
