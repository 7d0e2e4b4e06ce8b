story: "The group has stopped in order to go home, and home is lost: it starts where it was."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: silent 25s
  n208: online, allotted 3
record:
  epoch: 2
  claim: released n208 because Failback
  instances:
  - db-0 on n208, stopped by StopProof
pods:
  db-0/b: gated, held
