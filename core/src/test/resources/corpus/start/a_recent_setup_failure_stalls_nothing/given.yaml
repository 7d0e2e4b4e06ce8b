story: "A mount that has failed for only a minute may still succeed."
group: {nodes: [n1, n2, n3]}
next: {failures: {db-0: "SETUP FailedMount: the storage does not answer"}}
record:
  epoch: 3
  claim: held n1
  instances: ["db-0 on n1, unready"]
pods:
  db-0: on n1, held, epoch 3, not-ready 80s
