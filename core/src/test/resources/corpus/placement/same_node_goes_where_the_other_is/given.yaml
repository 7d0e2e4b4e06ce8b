story: "The cache is active on n214, the last owner: the group starts there."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
pods:
  db-0: gated, held
groups:
  shop/cache: ready on n214
