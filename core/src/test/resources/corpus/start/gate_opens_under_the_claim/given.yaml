story: "Claimed, admitted and allotted: the gate opens."
proves: [P8]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated, held
