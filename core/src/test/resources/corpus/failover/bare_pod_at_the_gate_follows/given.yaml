story: "The pod that ran on n202 was made anew by hand, and n202 is silent by now: nothing is stopped for it, and it starts on n208."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s
record:
  epoch: 1
  claim: held n202
workload: Pod db-0
pods:
  db-0: gated
