story: "The resource was renamed in the spec, and not in the template yet: gone home, the database would not be let through."
group: {nodes: [n202, n208, n214], failback: Automatic, resources: [database]}
nodes:
  n202: online, up for 5h
workloads: {database: none}
record:
  epoch: 2
  claim: held n208 because NodeSilent
  instances:
  - db-0 on n208, resource db
pods:
  db-0: on n208, held, epoch 2, ready, resource db
