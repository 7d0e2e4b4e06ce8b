story: "Two owners are not Ready, not for long: what runs goes on."
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: not-ready 5s
  n214: not-ready 5s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
