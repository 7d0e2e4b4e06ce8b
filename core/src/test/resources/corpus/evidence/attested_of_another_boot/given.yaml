story: "A person says that an older boot has ended: that is not the boot that may run it."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fence attested of boot 0 covers db-0
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
