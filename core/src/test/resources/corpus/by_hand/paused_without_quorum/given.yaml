story: "Quorum is lost while the group is paused: what runs is left alone, and nobody says that it is suspended."
proves: [I4]
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n208: silent 25s, record down
  n214: silent 25s, record down
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
