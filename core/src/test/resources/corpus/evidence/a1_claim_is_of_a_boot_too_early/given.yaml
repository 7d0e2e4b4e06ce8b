story: "The claim was made on a stale boot id, and the pod runs in boot 2: what was fenced before it was deleted proves nothing."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, boot 2, fence succeeded of boot 1 covers other-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, for 1m
pods:
  db-0: on n202, held, epoch 1, ready
