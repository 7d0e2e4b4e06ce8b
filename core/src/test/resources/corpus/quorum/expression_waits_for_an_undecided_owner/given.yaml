story: The owner that the expression asks for has just turned NotReady. It may come back, so nothing is started and nothing is stopped yet.
group: {nodes: [n202, n208, n214], quorum: SufficientResources}
nodes:
  n214: not-ready 5s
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
