story: LeastLoaded chooses where to fail over to; the first start goes by the order of owners.
proves: [P1]
group: {nodes: [n202, n208, n214], failover: LeastLoaded}
nodes:
  n202: online, load 900
  n208: online, load 100
pods:
  db-0: gated, held
