story: "The active node rebooted by itself: its kubelet restarts the pod, under the same claim, in another boot."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, boot 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
