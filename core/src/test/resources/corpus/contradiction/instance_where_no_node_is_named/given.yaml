story: "An instance of which nobody knows where it was to run, and whose object is gone."
proves: [A5]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: released n202 because QuorumLost
  instances:
  - db-0
pods:
  db-1: gated, held
workload: Deployment db
