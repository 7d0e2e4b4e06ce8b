story: "Three failures, and the first is eleven minutes old: it is not counted any more, and the group stays for one more."
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, restarts 2
  failures:
  - "main on n202: 11m 6m"
pods:
  db-0: on n202, held, epoch 1, ready, restarts 3
