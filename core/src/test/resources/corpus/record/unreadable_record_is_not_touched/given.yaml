story: The record has a schema of a later version.
proves: [A7]
group: {nodes: [n202, n208, n214], shownEpoch: 3}
record: "ConfigMap shop/quorate-group-orders-db: schema is 2, this version reads 1; upgrade the operator"
pods:
  db-0: on n202, held, epoch 1, ready
