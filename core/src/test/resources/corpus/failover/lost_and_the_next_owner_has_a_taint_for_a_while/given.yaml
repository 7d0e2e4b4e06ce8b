story: "The active node is silent, and the only owner that is left has just been tainted. That passes: the stop is proven meanwhile."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n208: "online, barrier taint storage=resync:NoSchedule is not tolerated"
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
