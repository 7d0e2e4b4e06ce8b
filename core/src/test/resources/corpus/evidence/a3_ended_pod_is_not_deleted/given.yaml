story: "The pod ended by itself: until it is deleted nothing is proven."
proves: [A3]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, failed by kubelet
