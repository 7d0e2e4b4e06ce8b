story: "Without quorum neither of the two may run; the group is paused, and a person is asked."
proves: [A7]
group: {nodes: [n202, n208, n214], quorum: MinimumOnline 3, run: Paused}
nodes:
  n214: silent 40s
record:
  epoch: 4
  instances:
  - db-a on n202, epoch 3
  - db-b on n208, epoch 4
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
