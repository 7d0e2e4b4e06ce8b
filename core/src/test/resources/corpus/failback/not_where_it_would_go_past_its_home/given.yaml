story: "Released, the group would follow a preference to n214, a later owner still: it stays."
group: {nodes: [n202, n208, n214], failback: Automatic, constraints: [prefers same node as shop/cache]}
nodes:
  n202: online, up for 5h
groups:
  shop/cache: ready on n214
record:
  epoch: 2
  claim: held n208 because NodeSilent
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
