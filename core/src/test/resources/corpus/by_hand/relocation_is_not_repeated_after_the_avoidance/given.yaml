story: "The group went where it was asked to, failed there, and came back. The node is avoided no more, and the request does not send it there again."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 4
  claim: held n202 because StartTimeout
  instances:
  - db-0 on n202
  history:
  - 4 from n208 to n202 because StartTimeout 10s ago
  - 3 to n208 20s ago
pods:
  db-0: on n202, held, epoch 4, ready
relocations:
- maintenance to n208 for 5h
