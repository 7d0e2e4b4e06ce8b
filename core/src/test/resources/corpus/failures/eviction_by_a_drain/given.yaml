story: "The node is cordoned, so the eviction moves the group."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, evicted, deleted, failed by kubelet
