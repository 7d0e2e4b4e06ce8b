story: The pod is admitted, and the node's record has room for the group from an earlier epoch only. The room comes before the gate.
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
record:
  epoch: 2
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: gated, held, asks memory 4
