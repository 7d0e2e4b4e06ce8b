story: "New pods are not put behind the gate: the group is not taken off its node for a request, for it could not start again."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
relocations:
- maintenance to n208 for 30m
workload: "invalid: new pods in namespace shop are not put behind the gate quorate.io/quorum; install the chart again"
