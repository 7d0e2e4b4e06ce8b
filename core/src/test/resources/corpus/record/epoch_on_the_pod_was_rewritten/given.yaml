story: "Somebody rewrote the epoch on the running pod: the record holds, and the pod shows its epoch again."
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 2, ready
