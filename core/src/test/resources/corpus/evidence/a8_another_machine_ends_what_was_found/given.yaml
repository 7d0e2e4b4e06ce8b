story: "A pod that never passed the gate ran on n202 when it was found. Another machine has that name now, and its kubelet reports the deleted pod ended."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine
record:
  epoch: 1
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, deleted, failed by kubelet
