story: "The next owner has a taint for a while, but nothing would make the pod again: it is not deleted."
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
  db-0: on n202, held, epoch 1, ready
workload: Pod db-0
