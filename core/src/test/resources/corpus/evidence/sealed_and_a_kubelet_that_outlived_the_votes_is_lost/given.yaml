story: "The kubelet ran the pod after the votes had stopped, and may return in time to stop it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 45s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: {state: "on n202, held, epoch 1, deleted", containers: {db: running}}
agents: [apart n202, free, voteless 55s, sealed]
