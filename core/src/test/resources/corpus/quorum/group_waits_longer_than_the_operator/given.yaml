story: The operator notes the node as down after 20 s; this group waits for 60 s.
proves: [P5]
group: {nodes: [n202, n208, n214], grace: 60s}
nodes:
  n208: silent 25s, record up
  n214: silent 25s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
