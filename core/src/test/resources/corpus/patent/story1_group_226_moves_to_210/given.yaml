story: "208 is proven off: 226 is claimed for 210, the next in order."
proves: [P5, P7]
group: {name: "g226", nodes: [n208, n210, n212]}
nodes:
  n208: silent 60s, out-of-service
  n210: online, allotted 2
record:
  epoch: 1
  claim: released n208 because NodeSilent
  instances:
  - db-0 on n208, stopped by OutOfService
pods:
  db-0/b: gated, held
