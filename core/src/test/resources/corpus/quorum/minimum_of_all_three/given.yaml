story: The group says that it needs all three of its owners. Two are a majority, but not what it asks for.
proves: [P6, P7]
group: {nodes: [n202, n208, n214], quorum: MinimumOnline 3}
nodes:
  n214: silent 40s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
