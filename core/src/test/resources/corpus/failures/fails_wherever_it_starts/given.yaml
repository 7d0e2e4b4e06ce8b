story: "An image that is not there: the group has been on both owners, and is on its way again. It goes on trying, and a person is asked."
group: {nodes: [n202, n208], witness: ControlPlane}
record:
  epoch: 3
  claim: held n202 because StartTimeout
  instances:
  - db-0 on n202, unready, for 1m
  history:
  - 3 from n208 to n202 because StartTimeout 1m ago
  - 2 from n202 to n208 because StartTimeout 11m ago
pods:
  db-0: on n202, not-ready 1m, held, epoch 3, trouble ErrImagePull
