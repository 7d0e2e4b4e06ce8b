story: "The group follows a cache that starts after a ledger that starts after the group; what runs goes on."
group: {nodes: [n202, n208, n214], constraints: [same node as shop/cache]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
groups:
  shop/cache: "ready on n202; start after shop/ledger"
  shop/ledger: "ready on n208; prefers same node as shop/cache; start after shop/orders-db"
