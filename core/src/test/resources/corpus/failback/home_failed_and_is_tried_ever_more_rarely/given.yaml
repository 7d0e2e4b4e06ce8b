story: "Twice the group has gone home and could not start there, for a reason that only the kubelet knows. The avoidance is over, and what runs is not stopped for a third time yet."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, up for 5h
record:
  epoch: 5
  claim: held n208 because Unschedulable
  instances:
  - db-0 on n208
  history:
  - 5 from n202 to n208 because Unschedulable 10m ago
  - 4 from n208 to n202 because Failback 11m ago
  - 3 from n202 to n208 because Unschedulable 80m ago
pods:
  db-0: on n208, held, epoch 5, ready
