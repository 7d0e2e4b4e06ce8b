story: There is no group of the name that is to start first.
group: {nodes: [n202, n208, n214], constraints: [start after shop/ledgr]}
pods:
  db-0: gated, held
