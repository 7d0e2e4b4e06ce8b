story: Three of five owners are dead. It would be no majority, but the group says that two are enough.
proves: [P6]
group: {nodes: [n202, n208, n214, n220, n226], quorum: MinimumOnline 2}
nodes:
  n202: silent 40s
  n208: silent 40s
  n214: silent 40s
pods:
  db-0: gated, held
