story: The active node carries the taint and renews its Lease.
proves: [A9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, contradicted
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
