story: "The machine was recreated under its name, and the group accepts NodeDeleted."
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted, Attested]}
nodes:
  n202: online, another machine, registered anew, boot 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
