story: "The Node object is gone: kubectl delete node looks the same."
proves: [A11, B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
