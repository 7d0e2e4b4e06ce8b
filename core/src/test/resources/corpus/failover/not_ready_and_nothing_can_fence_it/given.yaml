story: "The active node is not Ready and renews its Lease: what it runs cannot be proven stopped, and the group stays."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: not-ready 60s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running
