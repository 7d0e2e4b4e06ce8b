story: "The group has been where it was asked to, failed there, and left: the request does not say that it stays."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 4
  claim: held n202 because ApplicationFailures
  instances:
  - db-0 on n202
  history:
  - 4 from n208 to n202 because ApplicationFailures 40s ago
pods:
  db-0: on n202, held, epoch 4, ready
relocations:
- maintenance to n208 for 5h, moved
