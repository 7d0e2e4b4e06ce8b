story: "The group has given up its silent node, and the next owner still has its taint: the pod is deleted, so that the fence can prove its end."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable, record down
  n208: "online, barrier taint storage=resync:NoSchedule is not tolerated"
  n214: online, cordoned
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
