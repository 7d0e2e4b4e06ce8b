story: An expression says which owners suffice. The two that are online have no disk array between them, and the group is stopped.
proves: [P6, P7]
group: {nodes: [n202, n208, n214], quorum: SufficientResources}
nodes:
  n214: silent 40s
sufficient:
  n202 and n208 and n214: "yes"
  n202 and n208: "no: no owner with the label storage=array is online"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
