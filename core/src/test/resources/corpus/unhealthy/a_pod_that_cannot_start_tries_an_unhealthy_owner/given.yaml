story: "The group is down on its healthy owner, so an unhealthy one is worth a try."
group: {nodes: [n1, n2, n3]}
nodes: {n2: unhealthy 1m, n3: unhealthy 1m}
record:
  epoch: 1
  claim: held n1
  instances:
  - db-0 on n1, unready, for 10m
pods:
  db-0: on n1, not-ready 10m, held, epoch 1, trouble ImagePullBackOff of container db
