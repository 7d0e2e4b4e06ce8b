story: "Both earlier owners are up; the cache that the group would like to be with is on the second."
group: {nodes: [n202, n208, n214], failback: Automatic, constraints: [prefers same node as shop/cache]}
nodes:
  n202: online, up for 5h
  n208: online, up for 5h
groups:
  shop/cache: ready on n208
record:
  epoch: 2
  claim: held n214 because NodeSilent
  instances:
  - db-0 on n214
pods:
  db-0: on n214, held, epoch 2, ready
