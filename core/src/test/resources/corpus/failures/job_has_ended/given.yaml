story: "The work of a Job is done: nothing is left to run, and that is said."
group: {nodes: [n202, n208, n214]}
workload: "done: Job report has ended: Complete"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by StopProof
