story: "The lost node is back before anything was proven, and its pod runs: the claim has been released, and the pod is stopped."
proves: [P7]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
