story: "The group accepts Unfenced, and the machine was replaced."
group: {nodes: [n202, n208, n214], accepts: [Unfenced]}
nodes:
  n202: online, another machine, registered anew, boot 2
record:
  epoch: 1
  claim: released n202 because MachineReplaced
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, running
