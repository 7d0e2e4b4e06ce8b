story: "The last pod was scheduled on a node that the group had not claimed."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0/1 on n214, unready, just stopped
pods:
  db-0: gated, held
