story: A pod with the label runs beside the instance, and never passed the gate.
proves: [A6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
  copy: on n208, ready
