story: "The group must be where the cache is, the cache where the proxy is, and the group must not be with the proxy: nothing can satisfy all three."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache, apart from shop/proxy]}
groups:
  shop/cache: ready on n208; same node as shop/proxy
  shop/proxy: ready on n208
pods:
  db-0: gated
