story: "Two owners are replaced by two that have not been heard of yet: the old list rules until that is decided."
proves: [A10]
group: {nodes: [n202, n302, n308]}
nodes:
  n302: unproven 3s
  n308: unproven 3s
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
