story: "The active node is cordoned: what runs there stays."
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
