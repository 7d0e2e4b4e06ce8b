story: "The home node is back, and a fence of its last boot is not decided yet: it may still be switched off."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, boot 2, up for 1h, fence running of boot 1 covers db-9
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
