story: "The group is one Job, and finds no room on its node: another owner is tried."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: unbound, held, epoch 1, unschedulable
workload: Job import
