story: "The node allotted room for epoch 5, the record is at 3: at least one claim has been lost."
proves: [A7]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 5
record:
  epoch: 3
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 3, ready
