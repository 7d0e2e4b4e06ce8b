story: "The group must be where the cache is, and the cache will not have it there."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
pods:
  db-0: gated, held
groups:
  shop/cache: "ready on n208; apart from shop/orders-db"
