story: A backup brought epoch 2 back; the pod that runs bears epoch 4.
proves: [A7]
group: {nodes: [n202, n208, n214], shownEpoch: 4}
record:
  epoch: 2
  claim: held n208
pods:
  db-0: on n202, held, epoch 4, ready
