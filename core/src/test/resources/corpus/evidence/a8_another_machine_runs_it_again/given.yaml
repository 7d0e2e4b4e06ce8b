story: "Set up anew, the new kubelet started the pod: the old machine may run it too."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine, boot 2
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
