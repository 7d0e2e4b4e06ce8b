story: The group would rather be with the cache, and starts without it since it is active nowhere.
group: {nodes: [n202, n208, n214], constraints: [prefers same node as shop/cache]}
pods:
  db-0: gated, held
groups:
  shop/cache: idle
