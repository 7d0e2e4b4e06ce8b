story: The group must be where the cache is, and there is no such group.
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
pods:
  db-0: gated, held
