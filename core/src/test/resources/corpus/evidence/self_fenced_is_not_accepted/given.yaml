story: "Its node has halted it. What it wrote may still arrive at a volume that the next one writes, too."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [sealed]
shared: {db-0: volume data has the access mode ReadWriteMany}
