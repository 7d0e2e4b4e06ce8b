story: "The pool is too small for the new count."
group: {nodes: [n1, n2, n3], pool: "4 owners"}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
