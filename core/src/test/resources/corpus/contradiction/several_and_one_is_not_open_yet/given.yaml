story: "A rebuilt record with a running instance and one that was about to be opened: that one never ran, and makes way."
proves: [A7]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: gated, held
workload: Deployment db
