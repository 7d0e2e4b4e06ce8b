story: "The record knows by now what was found and on which machine: the finalizer keeps its object until its end is proven."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-0 on n208, found
pods:
  db-0: on n208, ready
