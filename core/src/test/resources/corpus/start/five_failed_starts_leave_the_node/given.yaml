story: "The kubelet has rejected five pods in a row."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0/0 on n202, unready, for 90s, stopped by StopProof
  - db-0/1 on n202, unready, for 90s, stopped by StopProof
  - db-0/2 on n202, unready, for 90s, stopped by StopProof
  - db-0/3 on n202, unready, for 90s, stopped by StopProof
  - db-0/4 on n202, unready, for 90s, stopped by StopProof
pods:
  db-0: gated, held
