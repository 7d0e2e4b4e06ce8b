story: "The replica is active on n202: the group must start elsewhere."
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
pods:
  db-0: gated, held
groups:
  shop/replica: ready on n202
