story: "Each of two groups would rather be with the other: that contradicts nothing."
group: {nodes: [n202, n208, n214], constraints: [prefers same node as shop/cache]}
pods:
  db-0: gated, held
groups:
  shop/cache: "idle; prefers same node as shop/orders-db"
