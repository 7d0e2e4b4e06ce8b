story: "The old pod has stopped while the group is paused: its end is recorded all the same."
proves: [B4]
group: {nodes: [n202, n208, n214], run: Paused}
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet
