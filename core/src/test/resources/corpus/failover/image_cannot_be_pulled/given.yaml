story: "The image cannot be pulled on the claimed node, for ten minutes by now: another owner may have it."
proves: [B9]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready, for 10m
pods:
  db-0: on n202, not-ready 10m, held, epoch 1, trouble ImagePullBackOff of container db
