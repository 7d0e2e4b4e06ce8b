story: "Its kubelet renews every 25 s, and has missed as many renewals as any other that is lost."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 50s, slow 30s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [apart n202, free, sealed, voteless 45s]
