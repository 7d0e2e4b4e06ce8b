story: "The group was released to go home: it goes there, though under LeastLoaded a failover would go elsewhere."
group: {nodes: [n202, n208, n214], failover: LeastLoaded, failback: Automatic}
nodes:
  n202: online, up for 1h, load 800, allotted 3
  n214: online, load 100
record:
  epoch: 2
  claim: released n208 because Failback
  instances:
  - db-0 on n208, stopped by StopProof
pods:
  db-0/b: gated, held
