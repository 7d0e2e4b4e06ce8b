story: "The group must be where the cache is, and none of its nodes is an owner of the cache."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
groups:
  shop/cache: ready on n204; owners n204 and n206
pods:
  db-0: gated
