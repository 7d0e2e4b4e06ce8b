story: "Its node has halted it, and its kubelet would start it again: it is deleted first."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, for 5m
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [sealed]
