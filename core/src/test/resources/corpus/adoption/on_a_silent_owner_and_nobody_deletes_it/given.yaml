story: "A pod found running is on a node that has fallen silent. It is not ours to delete, and nothing is proven before somebody does."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 1h, fenceable
record:
  epoch: 0
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, ready
