story: "The record tells of the pod as found, on a machine that was replaced since; the epoch shows that it had been adopted. It is still on the old machine."
proves: [A7, A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine, allotted 1
record:
  epoch: 0
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, epoch 1, ready
