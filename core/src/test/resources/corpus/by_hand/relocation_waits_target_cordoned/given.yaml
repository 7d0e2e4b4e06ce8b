story: "The node asked for is cordoned: the group stays where it is and the request waits."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, asks memory 4
relocations:
- maintenance to n208 for 30m
