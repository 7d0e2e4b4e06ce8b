story: "Another machine has the name now; the pod of the old one is overdue: to fence the new one would prove nothing."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, for 10m
pods:
  db-0: on n202, held, epoch 1, deleted 5m ago, running
