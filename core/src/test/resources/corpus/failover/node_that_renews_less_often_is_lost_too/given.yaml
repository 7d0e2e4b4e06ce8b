story: "The kubelet of the active node means to renew its Lease each 25 s, and has not done so for 50 s."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 50s, slow 30s, fenceable, allotted 1
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
