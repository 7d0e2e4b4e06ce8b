story: An owner falls silent, and for those that are left the expression has not been evaluated yet. Nothing is started on such ignorance, and nothing is stopped.
group: {nodes: [n202, n208, n214], quorum: SufficientResources}
nodes:
  n214: silent 40s
sufficient:
  n202 and n208 and n214: "yes"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
