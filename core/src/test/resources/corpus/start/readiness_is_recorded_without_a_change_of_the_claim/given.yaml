story: "The pod becomes ready after a reboot that the claim does not know yet. Readiness may be recorded from a stale cache, so that write changes nothing else."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, boot 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, boot 2, unready
pods:
  db-0: on n202, held, epoch 1, ready
