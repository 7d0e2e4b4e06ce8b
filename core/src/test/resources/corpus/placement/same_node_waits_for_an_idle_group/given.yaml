story: "The cache is active nowhere yet: there is no node to share."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
pods:
  db-0: gated, held
groups:
  shop/cache: idle
