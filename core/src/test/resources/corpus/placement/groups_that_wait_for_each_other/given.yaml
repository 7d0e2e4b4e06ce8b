story: "Each of two groups starts after the other: neither ever would, and a person is told."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
pods:
  db-0: gated, held
groups:
  shop/ledger: "idle; start after shop/orders-db"
