story: "Room was allotted, then quorum was lost before the claim: first the epoch is given up, so that no slower operator can claim it."
proves: [P9, C2]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
  n208: silent 25s, record down
  n214: silent 25s, record down
pods:
  db-0: gated, held
