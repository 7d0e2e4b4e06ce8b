story: "A pod that Quorate never let through runs on: it is not Quorate's to stop, and that is told."
group: {nodes: [n202, n208, n214], run: Stopped}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, ready
