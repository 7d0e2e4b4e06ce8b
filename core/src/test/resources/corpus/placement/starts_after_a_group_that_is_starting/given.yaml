story: "The ledger is starting: what comes after it waits."
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledger]}
pods:
  db-0: gated, held
groups:
  shop/ledger: starting on n202
