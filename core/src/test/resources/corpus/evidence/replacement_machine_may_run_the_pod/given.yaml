story: "The pod was deleted after the replacement, and the new kubelet has not reported its stop."
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted, Attested]}
nodes:
  n202: online, another machine, registered anew, boot 2
record:
  epoch: 1
  claim: released n202 because MachineReplaced
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted 5m ago, running
