story: "The pod of a Job has ended well: that is no failure, and its object is let go."
group: {nodes: [n202, n208, n214], failures: "1 in 10m, avoid 30m"}
workload: Job report
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, succeeded
