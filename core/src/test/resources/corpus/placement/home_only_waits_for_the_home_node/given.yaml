story: The group may start at home only, and its home node is away.
group: {nodes: [n202, n208, n214], startup: HomeNode}
nodes:
  n202: silent 25s, record down
pods:
  db-0: gated, held
