story: "Admitted for a node that went silent before its gate opened: given up without a fence."
proves: [A4, I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
