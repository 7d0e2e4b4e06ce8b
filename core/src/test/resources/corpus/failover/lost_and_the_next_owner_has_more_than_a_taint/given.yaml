story: "The taint of the next owner may go; the group that must not be with this one stays there."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n208: "online, barrier taint a=b:NoSchedule is not tolerated, room of shop/replica apart from this"
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/replica: ready on n208
