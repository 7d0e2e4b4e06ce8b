story: "Its node is lost, and most others say that their votes for it have run out: they are to give none any more."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [free]
