story: "The group left n208 for its home a minute ago, found another group there that must not be beside it, and came back. Two groups at home on each other's node would do that for ever."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, up for 2h
record:
  epoch: 3
  claim: held n208
  instances:
  - db-0 on n208
  history:
  - 3 back to n208 1m ago
pods:
  db-0: on n208, held, epoch 3, ready
