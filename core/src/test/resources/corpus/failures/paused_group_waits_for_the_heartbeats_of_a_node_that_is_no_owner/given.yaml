story: "A deleted pod may still run on a node that is no owner. Only time shows whether that node is lost, so the group is requeued although it is paused."
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n204: unproven 5s
record:
  instances:
  - db-0 on n204, found
pods:
  db-0: on n204, held, deleted, running
