story: One of three owners is on line, and one is enough for this group.
proves: [P6]
group: {nodes: [n202, n208, n214], quorum: AtLeastOne}
nodes:
  n202: silent 30s
  n208: silent 30s
  n214: online, allotted 1
pods:
  db-0: gated, held
