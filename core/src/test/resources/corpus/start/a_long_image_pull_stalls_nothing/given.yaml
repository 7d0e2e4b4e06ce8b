story: "A pod that takes minutes to start, without any failure, needs no person."
group: {nodes: [n1, n2, n3]}
record:
  epoch: 3
  claim: held n1
  instances: ["db-0 on n1, unready"]
pods:
  db-0: on n1, held, epoch 3, not-ready 5m
