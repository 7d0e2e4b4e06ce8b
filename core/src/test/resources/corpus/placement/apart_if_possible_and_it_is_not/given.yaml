story: "Only the replica's node is left: a preference does not keep the group from running."
group: {nodes: [n202, n208, n214], constraints: [prefers apart from shop/replica], quorum: AtLeastOne}
nodes:
  n208: silent 25s, record down
  n214: silent 25s, record down
pods:
  db-0: gated, held
groups:
  shop/replica: ready on n202
