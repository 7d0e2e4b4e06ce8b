story: "The group wants to wait 5 s; the operator believes in a loss after 20 s, and the group cannot be quicker than it."
proves: [P5]
group: {nodes: [n202, n208, n214], grace: 5s}
nodes:
  n202: silent 10s, out-of-service
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
