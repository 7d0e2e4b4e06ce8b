story: "The group would rather not share a node with the replica: the second owner is taken though the first is free."
group: {nodes: [n202, n208, n214], constraints: [prefers apart from shop/replica]}
pods:
  db-0: gated, held
groups:
  shop/replica: ready on n202
