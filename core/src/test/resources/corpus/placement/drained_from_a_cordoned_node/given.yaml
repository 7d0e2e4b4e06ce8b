story: "The pod was drained off a cordoned node: the claim is given up for the next owner."
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0/b: gated
