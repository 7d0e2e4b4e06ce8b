story: "n208 has room for this group or for the other group of n202, but not for both."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable, room of shop/web for cpu 2
  n208: online, free cpu 3, listed by shop/web
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, asks cpu 2
