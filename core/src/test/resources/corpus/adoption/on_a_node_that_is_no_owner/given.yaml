story: "A pod with the label runs on a node outside the owner list: nothing is started beside it, a person is asked."
proves: [A6]
group: {nodes: [n202, n208, n214]}
nodes:
  n299: online
record:
  epoch: 0
  instances:
  - db-0 on n299, found
pods:
  db-0: on n299, held, ready
