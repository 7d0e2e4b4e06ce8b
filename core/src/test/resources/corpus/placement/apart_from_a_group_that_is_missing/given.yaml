story: "The other group does not exist: there is nothing to be apart from."
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
pods:
  db-0: gated, held
