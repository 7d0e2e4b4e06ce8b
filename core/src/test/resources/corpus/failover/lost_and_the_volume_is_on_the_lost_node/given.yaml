story: "The active node is silent and could be fenced, but the group's volume is there, and no other owner reaches it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n208: "online, barrier volume disk cannot be reached from there"
  n214: "online, barrier volume disk cannot be reached from there"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
