story: "Nodes may have been told that votes do not count under this epoch: a seal of it proves nothing."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: withdrawn
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [halts db-0, free, sealed]
