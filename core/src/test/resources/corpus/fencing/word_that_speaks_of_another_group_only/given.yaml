story: "A person has said that the node is off, when this group was not in doubt yet: its database is not covered, and has to be confirmed, too."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 6m, fence attested of boot 1 covers other-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, running, deleted 5m ago
  db-0/b: gated
