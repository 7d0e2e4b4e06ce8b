story: "Somebody stripped the finalizer and forced the deletion. The node answers, so nothing will fence it by itself: a person is needed."
proves: [A5, I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1, fenceable
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0/b: gated
