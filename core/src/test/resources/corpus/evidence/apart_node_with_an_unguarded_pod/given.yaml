story: "One of two pods is not halted without votes. Its kubelet was heard of lately, and may yet stop it: no fence before it is silent."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 9s, fenceable
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  - web-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
  web-0: on n202, held, epoch 1, deleted, running
agents: [apart n202, free, asked]
