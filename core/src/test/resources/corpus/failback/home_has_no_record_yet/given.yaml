story: "Nothing is known yet of how long the home node has been up: its record comes first."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, record down
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
