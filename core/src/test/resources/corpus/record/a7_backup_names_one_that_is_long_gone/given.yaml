story: "A backup brought back the claim of an instance that stopped since, proof and all; another runs. There is nothing to choose between: what is missing is proof."
proves: [A7]
group: {nodes: [n202, n208, n214], shownEpoch: 2}
record:
  epoch: 2
  instances:
  - "db-0 on n202, epoch 1"
  - "db-0/new on n208, epoch 2"
pods:
  db-0/new: on n208, held, epoch 2, ready
