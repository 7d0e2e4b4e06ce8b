story: "Claimed and admitted, and then another group has the node fenced: the gate stays shut."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable, fenced boot 1, fence running of boot 1 covers other-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated, held
