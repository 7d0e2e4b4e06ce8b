story: "The volume is not attached yet, for seven minutes: the node that had it may only just have been left."
proves: [B9]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready, for 7m
pods:
  db-0: on n202, not-ready 7m, held, epoch 1, trouble FailedAttachVolume of volume data
