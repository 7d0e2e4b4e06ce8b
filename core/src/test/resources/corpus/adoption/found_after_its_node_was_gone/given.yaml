story: "Somebody deleted the found pod, and its machine was not known any more when it was found: no fence can be asked for, a person is needed."
proves: [A6, B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: missing, fenceable
record:
  epoch: 0
  instances:
  - db-0 on n208, found, of an unknown machine, stopping in boot 1
pods:
  db-0: on n208, held, deleted, running
