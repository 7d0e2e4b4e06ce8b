story: "The voters are outdated while an admitted pod is still gated. Its gate opens first: under a new epoch, a slower operator could still open it with the old one."
proves: [A4]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: gated, held
agents: [outdated]
