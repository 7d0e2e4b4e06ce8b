story: "The group is asked to leave n202, and no other owner can take it: it stays."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned
  n214: silent 25s, record down
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance away from n202 for 30m
