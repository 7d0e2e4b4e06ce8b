story: "Its end is recorded: the finalizer goes though the group is paused, or a drain would hang for ever."
proves: [B4]
group: {nodes: [n202, n208, n214], run: Paused}
record:
  epoch: 1
  claim: released n202 because Relocation
  instances:
  - db-0 on n202, stopped by StopProof
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet
