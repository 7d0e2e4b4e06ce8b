story: "The claimed node was lost before the pod's gate was opened, and the next owner has a taint for a while."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n208: "online, barrier taint a=b:NoSchedule is not tolerated"
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
