story: "A pod waits that names a resource the group does not have: it is not let through, and the reason is told."
group: {nodes: [n202, n208, n214], resources: [db]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  web-0: gated, resource web
