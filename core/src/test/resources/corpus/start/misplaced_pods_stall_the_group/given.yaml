story: "Pods keep being scheduled on the wrong node."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0/0 on n214, unready, for 90s, stopped by StopProof
  - db-0/1 on n214, unready, for 90s, stopped by StopProof
  - db-0/2 on n214, unready, for 90s, stopped by StopProof
  - db-0/3 on n214, unready, just stopped
pods:
  db-0: gated, held
