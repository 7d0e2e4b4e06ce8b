story: "The same, and no owner could take over: what runs is not stopped for nothing."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
  n208: online, cordoned
  n214: online, cordoned
  n299: online
record:
  epoch: 3
  claim: held n299
  instances:
  - db-0 on n299
pods:
  db-0: on n299, held, epoch 3, ready
