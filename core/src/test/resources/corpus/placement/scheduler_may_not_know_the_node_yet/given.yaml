story: The scheduler has just started, and refuses the claimed node for lack of news. That does not count yet.
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: unbound, held, epoch 1, unschedulable, not-ready 2s
