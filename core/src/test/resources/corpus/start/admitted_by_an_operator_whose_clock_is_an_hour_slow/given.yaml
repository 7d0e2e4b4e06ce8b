story: "Another operator, whose clock is an hour slow, has let it through just now: its start has not failed."
proves: [B9]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready, for 1h
pods:
  db-0: on n202, not-ready 2s, held, epoch 1
