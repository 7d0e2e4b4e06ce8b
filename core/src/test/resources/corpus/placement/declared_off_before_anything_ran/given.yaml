story: "The claimed node is declared out of service before the gate opens: the next owner is tried, and nothing has to be proven."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, out-of-service
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
