story: "The epoch is given up in the record: now the room goes back to the node."
proves: [P9, C2]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
  n208: silent 25s, record down
  n214: silent 25s, record down
record: {epoch: 1}
pods:
  db-0: gated, held
