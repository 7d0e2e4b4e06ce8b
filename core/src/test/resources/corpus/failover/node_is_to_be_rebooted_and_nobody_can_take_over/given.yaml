story: "The active node is to be rebooted by somebody else. Of the others one is cordoned and one is to be rebooted too: the group stays, says so, and looks for a place."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, remediated
  n208: online, cordoned
  n214: online, remediated
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
