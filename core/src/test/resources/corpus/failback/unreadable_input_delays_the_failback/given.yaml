story: "The operator cannot read all inputs, so it stops nothing for a planned move."
group: {nodes: [n202, n208, n214], failback: Automatic}
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 1, ready
next: {unreadable: ["Quorate cannot read the volumes."]}
