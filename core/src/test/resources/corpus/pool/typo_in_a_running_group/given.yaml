story: "The selector of a running group matches one node only. Nothing is stopped."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
pool: {unmatched: [n2, n3]}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
