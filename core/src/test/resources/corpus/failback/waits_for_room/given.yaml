story: "The home node is back, and pods of others have taken the room there. Nobody tells when they go, so it is looked for."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, up for 1h, free cpu 1
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready, asks cpu 3
