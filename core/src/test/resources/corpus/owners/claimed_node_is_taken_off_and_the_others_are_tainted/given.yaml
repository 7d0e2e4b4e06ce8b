story: "The claimed node is no owner any more and the others have a taint: the pod made anew is not let through there."
proves: [A10]
group: {nodes: [n208, n214]}
nodes:
  n208: "online, barrier taint a=b:NoSchedule is not tolerated"
  n214: "online, barrier taint a=b:NoSchedule is not tolerated"
record:
  epoch: 1
  claim: held n202
  owners: [n208, n214]
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
