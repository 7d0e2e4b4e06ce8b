story: "The group has adopted a pod that was frozen when its earlier group was deleted. The agent never lets that pod run again."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
agents: [revoked db-0]
