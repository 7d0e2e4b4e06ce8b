story: "A pod is labelled on a node of the pool that is not an owner. That node replaces a standby."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes:
  n4: online, record up, listed by shop/orders-db
record:
  epoch: 0
  instances: ["db-0 on n4, found"]
pods:
  db-0: on n4, held, ready
