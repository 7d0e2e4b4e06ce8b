story: "A person says that the boot has ended, and nothing is deleted yet: the group leaves the node, then the word counts."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fence attested of boot 1 covers db-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
