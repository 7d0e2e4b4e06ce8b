story: "The kubelet still sends heartbeats and may be about to report a container."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 3s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: {state: "on n202, held, epoch 1, deleted", containers: {db: waiting}}
agents: [apart n202, free, voteless 55s, sealed]
