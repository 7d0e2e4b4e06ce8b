story: "Admitted, never opened, and the claim is released: deleted before the next claim, for another operator may be about to open it."
proves: [A4]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: released n202 because Cordoned
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
